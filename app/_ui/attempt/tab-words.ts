/** The text that a running attempt puts before the tab's title. Pure. */
import type { SubmissionState } from '#contract/job/progress.ts';
import { shownOutcome } from '#contract/verdict/shown-outcome.ts';
import { outcomes } from '../signs/status.tsx';
import type { Followed } from '../job/job.ts';
import { minutesLeft, type Countdown } from './countdown.ts';

/** Whole minutes only, because a screen reader may read out every change of title. */
export const tabClock = (countdown: Countdown): string =>
  countdown.kind === 'left' ? `${minutesLeft(countdown)} min left` : 'Overtime';

/**
 * Null for an earlier attempt's submission, and until the verdict is in: a hidden tab gets no news, so "Judging" would
 * go stale.
 */
export function tabVerdict(followed: Followed<SubmissionState> | null, startedAt: number): string | null {
  if (followed?.state.kind !== 'done' || followed.subject.createdAt < startedAt) return null;
  return outcomes[shownOutcome(followed.state.verdict)].word;
}
