/** How findings and traces refer to requests, calls and times. */
import { dayMs, hourSeconds, minuteMs } from '#contract/time-units.ts';
import { Citation, type Finding } from '#grader/check/finding.ts';
import { errorWithin } from '#grader/kit/world/error-text.ts';
import type { Call, Run } from './runs.ts';
import { bodies, letter, type RequestPlan } from './schedule.ts';

/** Formats a duration: "8 ms", "10.1 s", "2 min 5 s", "24 h 1 min". */
export function clock(ms: number): string {
  if (ms < 10_000) return `${Math.round(ms)} ms`;
  if (ms < minuteMs) return `${Math.round(ms / 100) / 10} s`;
  const seconds = Math.round(ms / 1000);
  const hours = Math.floor(seconds / hourSeconds);
  const minutes = Math.floor(seconds / 60) % 60;
  const rest = seconds % 60;
  if (hours > 0) return `${hours} h${minutes > 0 ? ` ${minutes} min` : ''}`;
  return `${minutes} min${rest > 0 ? ` ${rest} s` : ''}`;
}

/** The same to the millisecond: "10.024 s", "24 h 10 min 1.008 s". */
export function exactClock(ms: number): string {
  if (ms < 10_000) return clock(ms);
  const whole = Math.round(ms);
  const rest = whole % minuteMs;
  const seconds = `${(rest / 1000).toFixed(3)} s`;
  return whole === rest ? seconds : `${clock(whole - rest)} ${seconds}`;
}

/** "19.99 EUR" for 1999 cents. A fraction of a cent stays visible, because it is the bug: "0.1999 EUR". */
export function moneyText(cents: number, currency: string): string {
  const units = cents / 100;
  const text = Number.isInteger(cents) ? units.toFixed(2) : String(Number(units.toPrecision(12)));
  return `${text} ${currency.slice(0, 12)}`;
}

export const amountOf = ({ body }: RequestPlan): string => moneyText(bodies[body]!.amount, bodies[body]!.currency);

/** "19.99 EUR with tok_4242". */
export const bodyText = ({ plan }: Run): string => {
  const { amount, currency, card_token } = bodies[plan.body]!;
  return `${moneyText(amount, currency)} with ${card_token}`;
};

/** How the request's body differs from the other's: "a different amount (45.00 EUR, not 19.99 EUR)". */
export function differenceText(run: Run, other: Run): string {
  const mine = bodies[run.plan.body]!;
  const theirs = bodies[other.plan.body]!;
  const [sum, otherSum] = [mine, theirs].map(({ amount, currency }) => moneyText(amount, currency));
  if (sum === otherSum) return `a different card (${mine.card_token}, not ${theirs.card_token})`;
  return `a different ${mine.amount === theirs.amount ? 'currency' : 'amount'} (${sum}, not ${otherSum})`;
}

/** How long the entry that a call wrote had to live: "with 2 min to live". */
export function lifeText({ after, effectAt }: Call): string {
  const ms = after!.expiresAt - effectAt!;
  if (ms === Infinity) return 'without a time to live';
  if (ms <= 0) return 'with an expiry that was already past';
  return `with ${ms > 365 * dayMs ? 'more than a year' : clock(ms)} to live`;
}

/** A finding followed by its cause, which takes the blame. */
export const because = (found: Finding, cause: Finding | null): Finding =>
  cause === null
    ? found
    : {
        message: `${found.message} ${cause.message}`,
        causes: [...found.causes, ...cause.causes],
        cited: [...found.cited, ...cause.cited.map((end) => found.message.length + 1 + end)],
        by: cause.by ?? found.by,
        headline: found.headline ?? cause.headline,
      };

/** A finding with a headline of its own, because its rule's would not be true of it. */
export const headed = (headline: string, found: Finding): Finding => ({ ...found, headline });

/** Cites an event by its time. `by` is what the submission did in that event: a call, or the response to a request. */
export const when = (event: number, at: number, by?: Call | Run): Citation =>
  new Citation(event, `at ${clock(at)}`, by);
/** When a request arrived. */
export const arrived = (run: Run): Citation => when(run.startedIn, run.arrivedAt);
/** When a request was answered, killed or given up. */
export const ended = (run: Run): Citation => when(run.endedIn, run.endedAt, isSilent(run) ? undefined : run);
const isSilent = ({ end }: Run): boolean => end.kind === 'killed' || end.kind === 'unanswered';
/** When a call was made. Pass `by` to blame a different call. */
export const made = (call: Call, by = call): Citation => when(call.issuedIn, call.issuedAt, by);
/** When a call took effect or, if it never did, when it was made. */
export const done = (call: Call): Citation =>
  call.effectIn === null ? made(call) : when(call.effectIn, call.effectAt!, call);
/** When a call's answer arrived. */
export const heard = (call: Call): Citation => when(call.settledIn, call.settledAt!);

/** "request A", for the middle of a sentence. */
export const name = (run: Run): string => `request ${letter(run.index)}`;
/** "Request A", for the start of a sentence. */
export const Name = (run: Run): string => `Request ${letter(run.index)}`;

/** A client's key in quotes. A long key shows only its ends and its length, and lookalike characters are escaped. */
export function keyText({ plan }: Run): string {
  const key = plan.key ?? '';
  if (/[\p{M}\uff00-\uffef]/u.test(key))
    return `"${key.replace(/[\p{M}\uff00-\uffef]/gu, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`)}"`;
  return key.length <= 40 ? JSON.stringify(key) : `"${key.slice(0, 8)}…${key.slice(-8)}" (${key.length} characters)`;
}

/** A key that a handler made. A long one keeps both ends, because either may be what differs. */
export const quotedKey = (key: string): string =>
  JSON.stringify(key.length > 80 ? `${key.slice(0, 40)}…${key.slice(-40)}` : key);

/** "201 with the body {…}". A long body is truncated. */
export function answerText(run: Run): string {
  const { end } = run;
  if (end.kind !== 'answered') return end.kind;
  return `${end.response.status} with the body ${clip(end.response.body)}`;
}

/** Fits a text into a sentence: cuts it after 120 characters, or drops its final full stop. */
export const clip = (text: string): string => (text.length > 120 ? `${text.slice(0, 120)}…` : text.replace(/\.$/, ''));

export const errorText = (error: string, shortened = clip): string => errorWithin(error, shortened);
