/** Labels for broken rules about terms, the disk and the contents of messages. */
import { inLine, member } from '#content/words/reading.ts';
import { spelt } from '#content/words/spelling.ts';
import { breach, type Breach, type Breaches } from '#content/words/telling.ts';
import { bringsBack, takesDown } from '#contract/verdict/faults.ts';
import type { TraceMessage } from '#contract/verdict/trace.ts';
import { purposeOf, termOf } from './messages.ts';
import { earlierWhere, leftOut, type Moment, selfOf, sentTo, standsAs } from './moment.ts';
import { logEndInWords, diskOf, isCutShort, unsaved } from './node-state.ts';

const roles: ReadonlySet<unknown> = new Set(['Follower', 'Candidate', 'Leader']);

export const brokenTerms: Breaches<Moment> = {
  'term-never-falls': ({ was, is, event }) => {
    const from = was?.term ?? diskOf(event)?.term ?? '–';
    return breach(`back to ${is.term}`, 'its term drops', `from ${from} to ${is.term ?? '–'}`);
  },
  'higher-term-adopted': ({ was, is, event }) => {
    const term = event.message && termOf(event.message);
    if (typeof term === 'number' && term > (is.term ?? 0))
      return breach(`stays in ${is.term}`, `stays in term ${is.term}`, `despite term ${term}`);
    if (is.role !== 'follower') return breach('not follower', `stays ${is.role}`, `despite term ${is.term}`);
    if (is.vote !== was?.vote) return breach('vote used', 'has used its vote', `in the new term ${is.term}`);
    return breach('old vote kept', 'keeps its old vote', `in the new term ${is.term}`);
  },
  'older-term-refused': (moment) => {
    const term = (moment.event.message && termOf(moment.event.message)) ?? '–';
    const to = sentTo(moment, 'grants')[0];
    if (to !== undefined) return breach('older term', `votes in older term ${term}`, `for node ${to}`);
    if (sentTo(moment, 'accepts').length > 0)
      return breach('older term', 'accepts a heartbeat', `from old term ${term}`);
    const changed = moment.was?.role === moment.is.role ? 'changes its vote' : `becomes ${moment.is.role}`;
    return breach('older term', changed, `on a term ${term} message`);
  },
  'reply-carries-current-term': ({ event, is }) => {
    const reply = event.sent?.find(({ type }) => type?.endsWith('Reply'));
    const term = reply && termOf(reply);
    if (term === is.term) return breach('rejects leader', 'rejects the heartbeat', 'for its own term');
    return breach('wrong term', `answers with term ${term ?? '–'}`, `while in term ${is.term ?? '–'}`);
  },
  'durable-before-send': (moment) => {
    const to = sentTo(moment, 'grants')[0];
    if (to !== undefined) return breach('not saved', 'vote not yet on disk:', `votes for node ${to}`);
    const lost = unsaved(moment.event);
    // If the term is on disk after the event, it may also have been when the node sent this.
    const what = lost.term ? 'term, vote' : 'own vote';
    if (sentTo(moment, 'asks').length > 0) return breach('not saved', `${what} not on disk:`, 'asks for votes');
    return breach('not saved', 'term not yet on disk:', `answers in term ${moment.is.term ?? '–'}`);
  },
  'saved-vote-is-of-saved-term': (moment) => {
    const disk = diskOf(moment.event);
    const whom = disk?.vote === selfOf(moment) ? 'itself' : `node ${inLine(disk?.vote, 5)}`;
    return breach('wrong on disk', 'wrong vote on disk:', `for ${whom}, term ${disk?.term ?? '–'}`);
  },
  'state-well-formed': invalidState,
  'messages-well-formed': malformed,
  'candidacy-starts-new-term': falseStart,
};

/** The rules that a restart breaks if the node crashed between two saves, each with what the node then lacks. */
const halfSaves: Readonly<Record<string, string>> = {
  'state-well-formed': 'its log is lost',
  'term-never-falls': 'its term is lost',
  'vote-kept-within-term': 'its vote is lost',
  'saved-vote-is-of-saved-term': 'a vote it never cast',
};

/** Null unless the rule was broken by restarting after a crash between two saves. */
export function restartsHalfSaved(rule: string, moment: Moment): Breach | null {
  if (!Object.hasOwn(halfSaves, rule) || !bringsBack(moment.event.kind)) return null;
  const last = earlierWhere(moment, ({ event }) => !takesDown(event.kind));
  return isCutShort(last?.event) ? breach('half saved', 'restarts half saved:', halfSaves[rule]!) : null;
}

/** Older traces do not name the field. */
function invalidState({ scene, event: { state, ledger } }: Moment): Breach {
  const field = ledger?.malformed ?? (roles.has(state.state) ? 'log' : 'state');
  if (field === 'log') return breach('wrong log', 'starts with a wrong log');
  if (field === 'id') return breach('wrong id', 'starts with a wrong id');
  if (field === 'currentTerm' || field === 'votedFor')
    return breach('invalid state', `${spelt(scene.trace, field)} is invalid`);
  return breach('invalid state', `state is ${inLine(JSON.stringify(state.state), 15)}`);
}

/** Detects a message sent in another node's name. The trace shows no other defect of a message. */
function malformed(moment: Moment): Breach {
  for (const { body } of moment.event.sent ?? []) {
    const sender = member(body, 'leaderId') ?? member(body, 'candidateId');
    if (sender !== undefined && sender !== selfOf(moment))
      return breach('wrong sender', 'claims to be', `node ${inLine(sender, 8)}`);
  }
  return breach('malformed', 'sends a message that', 'breaks the contract');
}

function falseStart(moment: Moment): Breach {
  const { is, was, event } = moment;
  const before = `was in term ${was?.term ?? '–'}`;
  if (event.kind === 'start' || bringsBack(event.kind))
    return breach(`now in term ${is.term}`, `comes up in term ${is.term},`, before);
  const request = event.sent?.find((one) => purposeOf(one) === 'asks');
  if (request && termOf(request) !== is.term)
    return breach('wrong term', `asks in term ${termOf(request) ?? '–'}`, `while in term ${is.term ?? '–'}`);
  if (is.term === was?.term) {
    if (request && is.role !== 'candidate') return breach('not candidate', 'asks for votes as', standsAs(is));
    if (was.role !== 'candidate') return breach('no new term', 'no new term, yet', standsAs(is));
    return wrongLog(request);
  }
  if (is.role === 'follower') return breach('no election', `${before}, now`, standsAs(is));
  const [unasked] = leftOut(moment, 'asks');
  if (unasked !== undefined) return breach(`not asked: ${unasked}`, `does not ask node ${unasked}:`, standsAs(is));
  if (is.term !== (was?.term ?? 0) + 1) return breach('wrong term', `${before}, now`, standsAs(is));
  if (is.vote !== selfOf(moment)) return breach('no self-vote', 'no vote for itself, yet', standsAs(is));
  return wrongLog(request);
}

const wrongLog = (request: TraceMessage | undefined): Breach =>
  breach('wrong log', 'wrong log in request:', logEndInWords(request?.body) ?? 'no entry');
