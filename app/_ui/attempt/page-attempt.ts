/**
 * A page's view of an attempt: its state at render time, updated by the server's news. Pure. Times are ms since 1970 on
 * the server's clock.
 */
import type { AttemptNews } from '#contract/attempt/attempt-events.ts';
import { graceMs, type Mode } from '#contract/attempt/attempt.ts';
import { minuteMs } from '#contract/time-units.ts';
import type { ServerDraft } from '../draft/draft-sync.ts';

export interface PageAttempt {
  id: string;
  mode: Mode;
  /** Counts from 1, per learner and kata. */
  number: number;
  startedAt: number;
  /** With granted minutes; null in practice. */
  deadlineAt: number | null;
  /** Without granted minutes; null in practice. */
  limitSeconds: number | null;
  minutesGranted: readonly { minutes: number; by: string }[];
  state: AttemptNews['state'];
  /** The kata's texts have changed since this attempt started. */
  contentChanged: boolean;
  hintsOpened: readonly number[];
  /** Only at an own kata: the version whose texts the page has. */
  version?: number | undefined;
  draft: ServerDraft | null;
  serverNow: number;
  /** Only in an exam. */
  exam?: { isTrial: boolean } | null;
}

/** Applies news from the attempt's event stream. It ignores the draft, because news carries no text. */
export function afterNews(attempt: PageAttempt, news: AttemptNews): PageAttempt {
  const { state, deadlineAt, minutesGranted, limitSeconds = attempt.limitSeconds } = news;
  return { ...attempt, state, deadlineAt, limitSeconds, minutesGranted };
}

/** Whether the news brings a draft that arrived before the deadline closed, and that the news before it lacked. */
export function hasNewTimelyDraft({ draft, deadlineAt }: AttemptNews, before: AttemptNews | null): boolean {
  if (before === null || draft === null || deadlineAt === null) return false;
  return draft.revision !== before.draft?.revision && draft.savedAt <= deadlineAt + graceMs;
}

/** `open` takes work that counts; `overtime` takes work that does not; `over` takes none. */
export type Phase = 'open' | 'overtime' | 'over';

export function phaseOf({ state, exam }: Pick<PageAttempt, 'state' | 'exam'>): Phase {
  if (state.kind === 'open') return 'open';
  if (exam) return 'over';
  return state.kind === 'expiring' || state.end === 'expired' ? 'overtime' : 'over';
}

/** The inputs of a timer. An attempt without a clock has none. */
export interface Timing {
  deadlineMs: number;
  /** Limit and granted minutes, unless an exam's close cuts them short. */
  wholeMs: number;
}

export function timingOf(attempt: PageAttempt): Timing | null {
  const { startedAt, deadlineAt, limitSeconds, minutesGranted, exam } = attempt;
  if (deadlineAt === null || limitSeconds === null) return null;
  const granted = minutesGranted.reduce((sum, { minutes }) => sum + minutes, 0);
  const fullMs = limitSeconds * 1000 + granted * minuteMs;
  return { deadlineMs: deadlineAt, wholeMs: exam ? Math.min(fullMs, deadlineAt - startedAt) : fullMs };
}

/** Whether the prompt, hints and earlier work are hidden, and paste and drop are off. */
export const isFromMemory = (attempt: Pick<PageAttempt, 'mode' | 'state'>): boolean =>
  attempt.mode === 'from-memory' && phaseOf(attempt) === 'open';
