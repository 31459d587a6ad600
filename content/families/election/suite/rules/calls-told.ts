/** Sentences about a node's calls, in the words of the picture. */
import { enumerated } from '#content/words/reading.ts';
import { duration } from '#content/words/time.ts';
import { finding, type Finding } from '#grader/check/finding.ts';
import type { Phrase } from '../../world/coordination.ts';
import type { Books, Moment, Run } from '../books/book-entries.ts';
import { trafficOf, type Exchange, isBy, shortNames } from '../books/looking-back.ts';
import { joined, quoted, when } from './rule.ts';

/** A call that comes this often is part of a loop. */
const roundsMin = 3;
/** A round that takes longer may be why the node is late. */
const slowRoundMs = 5_000;

export function callText(books: Books, { sent, message }: Exchange): string {
  const phrase = message && books.election.on.phrases.call(message.call, shortNames(books));
  return quoted(phrase?.text ?? phrase?.label ?? sent.by.name);
}

function answerOf(books: Books, { message, settled }: Exchange): Phrase | undefined {
  if (!message || !settled || 'code' in settled) return undefined;
  return books.election.on.phrases.answer(settled.answer, message.call, shortNames(books));
}

/** Completes "The call …". */
export function outcomeText(books: Books, call: Exchange): string {
  // A watch that is refused or cancelled never gets an answer.
  if (!call.settled) return call.sent.by.name === 'watch' ? 'had not been confirmed' : 'had no answer yet';
  if ('code' in call.settled) return `failed with \`${call.settled.code}\``;
  const { label, text = label } = answerOf(books, call)!;
  return `was answered “${text.replaceAll('`', "'")}”`;
}

/** "`get jobs` at 20 ms, which was answered “no key” at 40 ms." It blames the call's line. */
export function callTold(books: Books, call: Exchange): Finding {
  const { sent, settled } = call;
  const what = callText(books, call);
  const outcome = outcomeText(books, call);
  if (!settled) return finding`${what} ${when(sent)}, which ${outcome}.`;
  return finding`${what} ${when(sent)}, which ${outcome} ${when({ ...settled, by: sent.by })}.`;
}

const isRefused = (books: Books, call: Exchange): boolean =>
  call.settled !== undefined && ('code' in call.settled || answerOf(books, call)!.refuses === true);

/**
 * A node's last call, its answer, and what followed. `whose` opens the sentence. It passes over renewals that went well,
 * and over a call that had only just left, because neither says why the node waits.
 */
export function lastCall(books: Books, run: Run, until: Moment, whose = 'Its'): Finding {
  const { on, schedule } = books.election;
  const { calls, news } = trafficOf(books, run, until);
  const isRenewal = ({ name }: { name: string }): boolean => name === on.words.renewal;
  const ripe = calls.filter(({ sent, settled }) => settled || until.at - sent.at > 2 * schedule.latencyMs[1]);
  const last = ripe.findLast((one) => !isRenewal(one.sent.by) || !one.settled || isRefused(books, one)) ?? calls.at(-1);
  if (!last) return finding`${whose} code had made no call to ${on.words.service}.`;

  const later = run.requests.slice(calls.indexOf(last) + 1);
  const next = later.find(({ by }) => !isRenewal(by));
  const kind = isBy(books, next, until) ? `last ${last.settled ? 'finished' : 'overdue'} call` : 'last call';
  const apart = later.some((one) => isRenewal(one.by) && isBy(books, one, until)) ? ', apart from keep-alives,' : '';
  const previous = calls[calls.indexOf(last) - 1] ?? last;
  const heard = news.at(-1);
  // A CONNECTED that led to the last call explains nothing.
  const isNews = heard && heard.event > (heard.what === 'CONNECTED' ? last : previous).sent.event;
  const told = joined(
    finding`${whose} ${kind}${apart} was`,
    callTold(books, last),
    isNews && finding`The last that it heard was \`${heard.what}\` ${when(heard)}.`,
    loopTold(books, ripe, last, until) ??
      (next &&
        !isBy(books, next, until) &&
        !isBy(books, run.stopping, next) &&
        finding`Its next call${next === later[0] ? '' : ', apart from keep-alives,'} came only at ${duration(next.at)}.`),
  );
  return { ...told, by: last.sent.by };
}

/** A loop may end in tidying up, so this also names the round's other calls, and the one that was refused. */
function loopTold(books: Books, calls: readonly Exchange[], last: Exchange, until: Moment): Finding | undefined {
  const rounds = calls.filter(({ sent }) => sent.by.name === last.sent.by.name).slice(-roundsMin);
  const changedAt = books.runs.reduce(
    (latest, { stopping }) => (isBy(books, stopping, until) ? Math.max(latest, stopping!.at) : latest),
    0,
  );
  const first = rounds[0];
  if (!first || rounds.length < roundsMin || first.sent.at < changedAt) return undefined;
  const hasEnded = until.at - last.sent.at > last.sent.at - first.sent.at + books.election.schedule.latencyMs[1];
  if (hasEnded) return undefined;
  const round = calls.slice(calls.indexOf(rounds.at(-2)!) + 1, calls.indexOf(last) + 1);
  const names = [...new Set(round.map(({ sent }) => `\`${sent.by.name}\``))];
  const refused = round.find((one) => isRefused(books, one));
  const why = refused && refused !== last ? `, and ${callText(books, refused)} ${outcomeText(books, refused)}` : '';
  const roundMs = last.sent.at - rounds.at(-2)!.sent.at;
  const pace =
    roundMs > slowRoundMs ? ` Its last two \`${last.sent.by.name}\` calls were ${duration(roundMs)} apart.` : '';
  return finding`It kept calling ${enumerated(names)}${why}.${pace}`;
}

/** What a node had just learnt when it did something, or else its last call. */
export function actedOn(books: Books, run: Run, action: Moment, who = 'It'): Finding {
  const { calls, news } = trafficOf(books, run, action);
  const last = calls.at(-1);
  if (!last) return finding`${who} had made no call to ${books.election.on.words.service}.`;
  if (last.sent.event === action.event && last.sent.by.name !== books.election.on.words.renewal)
    return finding`${who} had not waited for the answer to ${callText(books, last)}.`;
  const heard = news.at(-1);
  if (heard?.event === action.event)
    return finding`${who} acted as soon as it heard \`${heard.what}\`${last.sent.event === action.event ? '' : ', without another call'}.`;
  const answered = calls.find(({ settled }) => settled?.event === action.event);
  const turn = books.election.events[action.event]!;
  const onTimer = turn.kind === 'turn' && turn.cause === 'timer' ? 'acted when a sleep or a timer ended, and ' : '';
  if (!answered) return joined(finding`${who} ${onTimer}had last called`, callTold(books, last));
  return finding`${who} acted when ${callText(books, answered)}, sent ${when(answered.sent)}, ${outcomeText(books, answered)}.`;
}
