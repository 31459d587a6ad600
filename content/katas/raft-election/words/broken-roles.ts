/** Labels for broken rules about votes and roles: who may vote for whom, who leads, and who must step down. */
import { breach, type Breach, type Breaches } from '#content/words/telling.ts';
import { neverALeader } from './broken-timing.ts';
import { type Purpose, purposeOf } from './messages.ts';
import { type Moment, selfOf, sentTo, standsAs, tallyOf, won } from './moment.ts';
import { logEndIn, nodeStateOf } from './node-state.ts';

export const brokenRoles: Breaches<Moment> = {
  'single-leader-per-term': (moment) => {
    if (!won(moment)) return breach('second leader', 'acts as second leader', `of term ${termLed(moment)}`);
    const { given, held } = moment.scene.votes[moment.index]!;
    // The tally leaves out a node's own second vote, and would look like a miscounted majority.
    const isSpent = given.includes(selfOf(moment)) && !held.includes(selfOf(moment));
    const how = isSpent ? 'after voting twice' : `with ${tallyOf(moment)}`;
    return breach('second leader', `second leader of term ${moment.is.term}`, how);
  },
  'one-vote-per-term': (moment) => {
    const to = sentTo(moment, 'grants')[0];
    const given = moment.scene.votes[moment.index]!.given;
    const whom = to === undefined ? 'itself' : `node ${to}`;
    return breach(
      'votes again',
      `also votes for ${whom}:`,
      `${given.length > 2 ? 'another' : 'second'} vote in term ${termLed(moment)}`,
    );
  },
  'vote-granted-when-free': (moment) => {
    const asker = moment.event.message && moment.scene.names.id(moment.event.message.from);
    const voted = asker !== undefined && moment.scene.votes[moment.index]!.given.includes(asker);
    return breach(
      `refuses ${asker ?? ''}`,
      `refuses node ${asker ?? '–'}`,
      voted ? 'after voting for it' : 'though it has not voted',
    );
  },
  'vote-needs-up-to-date-log': votesForOlderLog,
  'vote-kept-within-term': ({ is }) => {
    const does = typeof is.vote === 'number' ? 'changes' : 'forgets';
    return breach(`${does} vote`, `${does} its vote`, `within term ${is.term ?? '–'}`);
  },
  'leader-has-majority': (moment) => breach('no majority', `only ${tallyOf(moment)}, yet`, standsAs(moment.is)),
  'leader-stood-for-election': ({ is }) => breach('not elected', 'never elected, yet', standsAs(is)),
  'won-election-taken': (moment) => breach('not leader', 'not leader, despite', tallyOf(moment)),
  'candidate-stands': ({ event }) =>
    breach('gives up', 'gives up its candidacy', givesUp(event.message && purposeOf(event.message))),
  'candidate-yields-to-leader': () => breach('ignores leader', 'stays a candidate', 'despite the leader'),
  'deposed-leader-silent': () => breach('not leader', 'not leader, yet sends', 'heartbeats'),
  'every-request-answered': ({ event, scene }) => {
    if (!event.message || event.message.type?.endsWith('Reply')) return breach('stray reply', 'replies to no request');
    const { from } = event.message;
    const answers = (event.sent ?? []).filter(({ to, type }) => to === from && type?.endsWith('Reply')).length;
    const asker = `node ${scene.names.id(from)}`;
    return answers > 1
      ? breach('answers twice', `answers ${asker} twice`)
      : breach('no answer', `does not answer ${asker}`);
  },
  'leader-leads-on': endsLeadership,
  'leader-stays': endsLeadership,
  'partition-majority-elects': endsLeadership,
};

function votesForOlderLog(moment: Moment): Breach {
  const { event } = moment;
  const asks = logEndIn(event.message?.body);
  const votes = logEndIn(event.ledger?.disk);
  const says = (how: string): Breach => breach('older log', 'votes for an older log:', how);
  if (!asks) return says(`node ${sentTo(moment, 'grants')[0] ?? '–'}’s`);
  if (!votes) return says(`entry ${asks.index} of term ${asks.term}`);
  return says(
    asks.term === votes.term
      ? `entry ${asks.index}, its own has ${votes.index}`
      : `term ${asks.term}, its own has ${votes.term}`,
  );
}

function givesUp(purpose: Purpose | undefined): string {
  if (purpose === undefined) return 'when a timer fires';
  if (purpose === 'asks') return 'for a rival in its term';
  return purpose === 'refuses' ? 'after a refusal' : 'after a reply';
}

/** The term of the heartbeat or vote that this event sent, or else the node's own term. */
function termLed({ event, is }: Moment): number | string {
  const sent = event.sent?.find((one) => purposeOf(one) === 'beats' || purposeOf(one) === 'grants');
  const body = sent?.body as { term?: unknown } | undefined;
  return typeof body?.term === 'number' ? body.term : (is.term ?? '–');
}

/** A leader steps down, or a follower stands against it, although nothing is wrong. */
function endsLeadership(moment: Moment): Breach {
  const { was, is, event } = moment;
  if (was?.role === 'leader') {
    if (is.term !== was.term) return breach('new election', 'leader stands again:', standsAs(is));
    const rival = event.message && purposeOf(event.message) === 'beats';
    return breach('steps down', 'steps down', rival ? 'for a second leader' : 'for no reason');
  }
  const leader = leaderBefore(moment);
  if (leader === null || is.term === was?.term) return neverALeader();
  return breach('new election', `${standsAs(is)},`, `though node ${leader} leads`);
}

/** The id of the node that led this node's term until now. */
function leaderBefore({ scene, index, was }: Moment): number | null {
  for (let one = index - 1; one >= 0; one--) {
    const event = scene.trace.events[one]!;
    const { role, term } = nodeStateOf(event);
    if (role === 'leader' && term === was?.term) return scene.names.id(event.node);
  }
  return null;
}
