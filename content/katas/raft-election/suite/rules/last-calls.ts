/**
 * What a node last did while something was due, so that a verdict of "nothing happened" can say why. The judge cannot
 * know what a timer was meant for, and reports only when it was set, fired or cancelled.
 */
import { counted } from '#contract/text/counted.ts';
import type { Finding } from '#grader/check/finding.ts';
import type { Timer } from '#grader/sim/world/slot.ts';
import type { NodeBook, Turn } from '../books/book-entries.ts';
import type { Books } from '../books/books.ts';
import { lastOf, presentLife } from './looking-back.ts';
import { article, milliseconds, Name, receives, sends } from './rule.ts';

/** A sentence about a node, and the call whose line goes with it. */
export interface LastCall {
  sentence: string;
  by?: object | undefined;
}

export const withLastCall = (found: Finding, { sentence, by }: LastCall): Finding => ({
  ...found,
  message: `${found.message} ${sentence}`,
  by: by ?? found.by,
});

/** The timers that a node has set since it started, except in the turn that is being judged. */
export const timersOf = ({ index }: NodeBook, { slots, happened }: Books): Timer[] =>
  (slots[index]?.timers ?? []).filter(({ setIn }) => setIn < happened.length);

/** "at 168 ms", without a citation: a picture leaves out the timers that changed nothing. */
export const timeOf = (event: number, { happened }: Books): string =>
  `at ${milliseconds((happened[event] as Turn).at)}`;

const endOf = ({ live, firedIn, clearedIn }: Timer): number => (live ? Infinity : Math.max(firedIn, clearedIn));

/** What a node's timers have done since an event, up to the turn that is being judged. */
export function lastTimerOf(node: NodeBook, since: number, books: Books): LastCall {
  const now = books.happened.length;
  const timers = timersOf(node, books);
  if (timers.length === 0)
    return { sentence: node.crash ? 'It had set no timer since its restart.' : 'It had never set a timer.' };
  const running = timers.filter((timer) => endOf(timer) >= now);
  if (running.length === 0) {
    const last = timers.reduce((latest, timer) => (endOf(timer) > endOf(latest) ? timer : latest));
    const ended = last.firedIn === -1 ? 'It had cancelled its last timer' : 'Its last timer had fired';
    return { sentence: `${ended} ${timeOf(endOf(last), books)}, and it had set no other since.`, by: last };
  }
  const fired = timers.filter(({ firedIn }) => firedIn > since && firedIn < now);
  const newest = running.at(-1) as Timer;
  // Some nodes leave outdated timers to fire, and then only the newest one matters.
  const isAwaited =
    newest.setIn >= since && fired.every(({ setIn, firedIn }) => setIn < newest.setIn && firedIn !== newest.setIn);
  if (fired.length > 0 && !isAwaited) {
    const last = fired.reduce((latest, timer) => (timer.firedIn > latest.firedIn ? timer : latest));
    const which =
      fired.length === 1 ? 'one of its timers had fired,' : `its timers had fired ${fired.length} times, last`;
    return { sentence: `In between, ${which} ${timeOf(last.firedIn, books)}.`, by: last };
  }
  return {
    sentence: `It had set a timer for ${milliseconds(newest.delayMs)} ${timeOf(newest.setIn, books)}.`,
    by: newest,
  };
}

/** Tells a node that skipped one answer from one that has fallen silent. */
export function lastSent(node: NodeBook, books: Books): string {
  const turn = lastOf(node, books.happened, ({ sent }) => sent.length > 0);
  if (turn === undefined) return 'It had sent no message since it started.';
  return `Its previous message was ${article(turn.sent.at(-1)!.message.type)}, ${timeOf(turn.event, books)}.`;
}

/** A node's last request for votes, the answers to it, and its first rival. Null if it never asked. */
export function lastRequestOf(node: NodeBook, books: Books): LastCall | null {
  const asked = lastOf(node, books.happened, (turn) => sends(turn, 'RequestVote'));
  if (asked === undefined) return null;
  const replies = [...presentLife(node, books.happened)].filter(
    (turn) => turn.event > asked.event && receives(turn, 'RequestVoteReply'),
  );
  const votes = replies.filter(({ received }) => received?.message.granted).length;
  const answers =
    replies.length === 0 ? 'no answer' : `${counted(votes, 'vote')} and ${counted(replies.length - votes, 'refusal')}`;
  const rival = books.happened.find((turn) => turn.election && turn.term === asked.term && turn.node !== node);
  const contest = rival ? ` ${Name(rival.node)} had stood for the same term ${timeOf(rival.event, books)}.` : '';
  return {
    sentence: `It had last asked for votes ${timeOf(asked.event, books)}, and received ${answers}.${contest}`,
    by: asked.sent.find(({ message }) => message.type === 'RequestVote'),
  };
}
