/**
 * The sentences for an election that came too soon or too late. The books know when a timer should have been reset,
 * and only the node's own calls show what it did.
 */
import { finding, type Finding, omission } from '#grader/check/finding.ts';
import type { NodeBook, Turn } from '../books/book-entries.ts';
import type { Books } from '../books/books.ts';
import { beatMaxMs, electionMinMs, stepDownCause } from '../books/election-timers.ts';
import { lastTimerOf, timeOf, timersOf, withLastCall } from './last-calls.ts';
import { lastOf } from './looking-back.ts';
import { article, electing, headed, milliseconds, name, Name, sends, when } from './rule.ts';

export function early(turn: Turn, books: Books): Finding {
  const { node, received } = turn;
  const { firmReset: reset } = node;
  const prompted = received === null ? '' : `, on receiving ${article(received.message.type)}`;
  const found = finding`${Name(node)} ${node.firmCause} ${when(reset)}, and should then have waited at least ${electionMinMs} ms. It started an election ${when(turn, electing(turn))}, only ${milliseconds(turn.at - reset.at)} later${prompted}.`;
  const timer = timersOf(node, books).find(({ firedIn }) => firedIn === turn.event);
  if (timer?.setIn === reset.event)
    return withLastCall(found, { sentence: `It had set its timer for ${milliseconds(timer.delayMs)}.`, by: timer });
  // A short timer is a ticker's, which nobody needs to cancel.
  if (timer === undefined || timer.setIn > reset.event || timer.delayMs <= beatMaxMs) return found;
  const sentence = `The timer that fired was an older one, set ${timeOf(timer.setIn, books)} and never cancelled.`;
  return withLastCall(found, { sentence, by: timer });
}

/** Says since when the election was due, what may have put it off, and what the node's timers did. */
export function late(node: NodeBook, now: Turn | { at: number }, books: Books): Finding {
  const { reset } = node;
  const stands = 'event' in now && now.election;
  const isDeposed = node.firmReset === reset && node.resetCause === stepDownCause;
  const did = isDeposed ? 'stepped down as leader' : node.resetCause + savedTerm(books.happened[reset.event] as Turn);
  const allowed = milliseconds(node.electableBy - reset.at) + (node.resumedAt > reset.at ? ', pauses included' : '');
  const timers = timersOf(node, books);
  const duty =
    isDeposed && timers.every(({ setIn }) => setIn < reset.event)
      ? `and should have started its election timer then, to stand within ${allowed}`
      : `so its next election was due within ${allowed}`;
  const missed = stands ? 'only started an election' : 'still had not started an election';
  const then = 'event' in now ? when(now) : `at ${milliseconds(now.at)}`;
  const after = milliseconds(now.at - reset.at);
  const temptation = temptationOf(node, books);
  const found = temptation
    ? finding`${Name(node)} ${did} ${when(reset)}, ${duty}. ${resetsNothing(temptation, books)} ${when(temptation)}, which must not reset or stop the timer. It ${missed} ${then}, after ${after}.${askedAgain(node, books)}`
    : finding`${Name(node)} ${did} ${when(reset)}, ${duty}. It ${missed} ${then}, ${after} later.${askedAgain(node, books)}`;
  const headline = stands ? 'An election started too late' : 'A node did not stand for election in time';
  return withLastCall(headed(headline, omission(found)), lastTimerOf(node, reset.event, books));
}

/**
 * The last message since a valid reset at which the node set or cancelled a timer. A node that polls its clock shows no
 * such call, but a shrunk counterexample keeps no message that the failure does not need.
 */
function temptationOf(node: NodeBook, books: Books): Turn | undefined {
  const timers = timersOf(node, books);
  const touched = new Set(timers.flatMap(({ setIn, clearedIn }) => [setIn, clearedIn]));
  const isMessage = ({ received, event }: Turn): boolean => received !== null && event > node.reset.event;
  const lastSetIn = timers.at(-1)?.setIn ?? -1;
  return (
    lastOf(node, books.happened, (turn) => isMessage(turn) && touched.has(turn.event)) ??
    lastOf(node, books.happened, (turn) => isMessage(turn) && turn.event < lastSetIn)
  );
}

const savedTerm = ({ kind, term }: Turn): string => (kind === 'start' && term > 0 ? ` in its saved term ${term}` : '');

/** The picture shows such a request, and a learner takes it for an election. */
function askedAgain(node: NodeBook, books: Books): string {
  const asked = lastOf(node, books.happened, (turn) => turn.event > node.reset.event && sends(turn, 'RequestVote'));
  return asked ? ` It had asked for votes ${timeOf(asked.event, books)}, but not in a new term.` : '';
}

/** "It refused node 1 a vote". */
function resetsNothing(turn: Turn, { nodes, happened }: Books): string {
  const { message, from } = turn.received as NonNullable<Turn['received']>;
  const sender = name(nodes[from] as NodeBook);
  const before = lastOf(turn.node, happened, ({ event }) => event < turn.event);
  const adopted = before !== undefined && before.term < turn.term ? `adopted the higher term ${turn.term} and ` : '';
  const stale = message.term < turn.term ? ` for the older term ${message.term}` : '';
  if (sends(turn, 'RequestVoteReply')) return `It ${adopted}refused ${sender} a vote${stale}`;
  if (message.type !== 'AppendEntries') return `It ${adopted}received ${article(message.type)}${stale} from ${sender}`;
  return `It received a heartbeat${stale || ' for a term that it did not adopt'} from ${sender}`;
}
