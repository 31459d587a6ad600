/** Words for how a node handles a message. */
import { said } from '#content/families/cluster/words/events.ts';
import { enumerated } from '#content/words/reading.ts';
import { spelt } from '#content/words/spelling.ts';
import type { EventWords } from '#content/words/telling.ts';
import type { TraceMessage } from '#contract/verdict/trace.ts';
import { type Purpose, purposeOf, termOf } from './messages.ts';
import { selfOf, standsInShort, tallyOf, won, type Moment } from './moment.ts';
import { isBehind } from './node-state.ts';

const arrived: Readonly<Record<Purpose, string>> = {
  asks: 'RequestVote from',
  grants: 'a vote from',
  refuses: 'a refusal from',
  beats: 'a heartbeat from',
  accepts: 'a heartbeat reply from',
  rejects: 'a heartbeat rejection from',
  other: 'a message from',
};

export function receives(moment: Moment, message: TraceMessage): EventWords {
  const { scene, is } = moment;
  const purpose = purposeOf(message);
  const action = `Receives ${arrived[purpose]} ${scene.names.inText(message.from)}`;
  if (purpose === 'asks') return { ...answersRequest(moment, message), action };
  if (won(moment)) return leads(moment, action);
  const changed = changes(moment);
  if (purpose === 'grants' && is.role === 'candidate' && changed.length === 0) {
    const tally = tallyOf(moment);
    return said(action, tally, [tally], tally);
  }
  if (purpose === 'grants' && is.role === 'leader' && changed.length === 0)
    return said(action, 'already leader', ['already leader'], 'already leader');
  return said(action, changed.join(', '), changed, changeInShort(moment));
}

/** "2 of 3 votes: leader of term 1". */
export function leads(moment: Moment, action: string): EventWords {
  const { scene, index, is } = moment;
  const first = is.term === null ? undefined : scene.firstLeader.get(is.term);
  const second = first !== undefined && first < index && scene.trace.events[first]!.node !== moment.event.node;
  const label = [tallyOf(moment), `${second ? 'second ' : ''}leader of term ${is.term ?? '–'}`];
  return said(action, label.join(': '), label, second ? 'second leader' : standsInShort(is));
}

function answersRequest(moment: Moment, message: TraceMessage): EventWords {
  const { scene, event, index } = moment;
  const asker = scene.names.id(message.from);
  const reply = event.sent?.find((one) => one.type === 'RequestVoteReply' && one.to === message.from);
  const changed = changes(moment).filter((one) => !one.startsWith(spelt(scene.trace, 'votedFor')));
  const all = (outcome: string): string => [...changed, outcome].join(', ');
  if (!reply) return said('', all('does not answer'), [`does not answer node ${asker}`], 'no answer');
  if (purposeOf(reply) === 'grants') {
    const others = scene.votes[index]!.given.filter((id) => id !== asker);
    const votes = `votes for node ${asker}`;
    const earlier = `had voted for ${enumerated(others.map((id) => (id === selfOf(moment) ? 'itself' : id)))}`;
    const twice = others.length > 0;
    const fact = twice ? earlier : votesAs(moment);
    return said(
      '',
      all(twice ? `${votes}, though it ${earlier}` : votes),
      [votes, ...(fact ? [fact] : [])],
      `votes for ${asker}`,
    );
  }
  const why = refusalReason(moment, message);
  return said(
    '',
    all(why ? `refuses: ${why}` : 'refuses'),
    [`refuses node ${asker}`, ...(why ? [why] : [])],
    `refuses ${asker}`,
  );
}

/** The second line of a vote's label: that a leader stepped down for it, or its term if the sentence cites it. */
function votesAs({ was, is, scene, index }: Moment): string | null {
  if (was?.role === 'leader' && is.role !== 'leader') return 'and steps down';
  return scene.cited.has(index) ? `in term ${is.term ?? '–'}` : null;
}

/** Empty if there was no reason to refuse, or the trace does not show the logs. */
function refusalReason(moment: Moment, message: TraceMessage): string {
  const { was, is } = moment;
  const term = termOf(message);
  if (term !== null && is.term !== null && term < is.term) return `is in term ${is.term}`;
  const vote = was?.term === is.term ? was?.vote : undefined;
  if (typeof vote !== 'number') return isBehind(message, moment.event) ? 'its own log is newer' : '';
  return vote === selfOf(moment) ? 'has voted for itself' : `has voted for ${vote}`;
}

/** A change in a phone's label, which must still show a falling term or a forgotten vote. */
export function changeInShort({ was, is }: Moment): string {
  if (was && is.term !== null && was.term !== is.term)
    return is.term < (was.term ?? 0) ? `back to term ${is.term}` : `adopts term ${is.term}`;
  if (was?.role === 'leader' && is.role !== 'leader') return 'steps down';
  const forgets = typeof was?.vote === 'number' && typeof is.vote !== 'number';
  return forgets ? 'forgets its vote' : standsInShort(is);
}

/** How an event changed a node's state, regardless of the cause. */
export function changes({ scene: { trace }, was, is }: Moment): string[] {
  if (!was) return [];
  const found: string[] = [];
  if (was.term !== is.term && is.term !== null)
    found.push(`${is.term < (was.term ?? 0) ? 'falls back to' : 'adopts'} term ${is.term}`);
  if (was.role !== is.role) found.push(was.role === 'leader' ? 'steps down' : `becomes ${is.role || 'nothing'}`);
  if (was.term === is.term && was.vote !== is.vote)
    found.push(`${spelt(trace, 'votedFor')} becomes ${typeof is.vote === 'number' ? is.vote : spelt(trace, 'null')}`);
  return found;
}
