/** What an event did, apart from sending. The list, the table and the terminal share these clauses. */
import { enumerated } from '#content/words/reading.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { type Call, notesOf } from './notes.ts';
import { type ClientRequest, isOpenAfter } from './requests.ts';
import { callText, literal, replyText } from './values.ts';

/** One event may deliver hundreds of values. */
const listedMost = 4;

/** "a, b, c and 7 more" */
export const listed = (texts: readonly string[]): string =>
  enumerated(
    texts.length > listedMost ? [...texts.slice(0, listedMost - 1), `${texts.length - listedMost + 1} more`] : texts,
  );

/** The requests that a crash cancels, or that a node still has at the deadline. */
export function unansweredAt(trace: Trace, requests: readonly ClientRequest[], index: number): Call[] {
  const event = trace.events[index]!;
  const isUnanswered = (request: ClientRequest): boolean =>
    notesOf(event).deadline
      ? request.lane === event.node && isOpenAfter(request, index)
      : request.end?.event === index && request.end.how === 'cancelled';
  return requests.filter(isUnanswered).map(({ call }) => call);
}

interface ActionClauses {
  /** `saves {…}`, `calls deliver("v1")`, `replies read() → null`. */
  done: string[];
  /** How it ended, if not as usual. It comes after what the event sent. */
  ending: string[];
}

/** `most` is the room for one value or call, in characters. */
export function describeActions(
  trace: Trace,
  requests: readonly ClientRequest[],
  index: number,
  most: number,
): ActionClauses {
  const { saved, savedLate, outputs, replies, deadline, cutShort, unfinished } = notesOf(trace.events[index]!);
  const calls = (list: readonly Call[]): string => listed(list.map((call) => callText(trace, call, most)));
  const unanswered = unansweredAt(trace, requests, index);
  const saves = saved !== undefined && `saves ${literal(saved, most)}`;
  const done = [
    !savedLate && saves,
    outputs.length > 0 && `calls ${calls(outputs)}`,
    replies.length > 0 && `replies ${listed(replies.map((reply) => replyText(trace, reply, most)))}`,
    savedLate && saves,
    unanswered.length > 0 && `${deadline ? 'has not answered' : 'cancels'} ${calls(unanswered)}`,
  ];
  const ending = [cutShort && 'a crash stops it before its next call', unfinished && 'ends in an error'];
  return { done: done.filter((one) => one !== false), ending: ending.filter((one) => one !== false) };
}
