'use client';
/** Warns that a clock started now would run past the due time. It keeps up while the learner reads. */
import { minuteMs } from '#contract/time-units.ts';
import type { Stake } from '#server/cohorts/assignment/stake.ts';
import { runsPastDue } from './at-stake.ts';
import { inCohort } from './stake-words.ts';
import { useRunningTime } from './use-running-time.ts';

interface DueWarningProps {
  stakes: readonly Stake[];
  /** With any extra time. */
  limitMinutes: number;
}

export function DueWarning({ stakes, limitMinutes }: DueWarningProps) {
  const nowMs = useRunningTime(stakes[0]?.readMs);
  const first = stakes.find((stake) => runsPastDue(stake, nowMs, nowMs + limitMinutes * minuteMs));
  if (first === undefined) return null;
  return (
    <span className="w-full text-13 wrap-anywhere text-ochre" data-if="timed from-memory">
      The clock would run past the due time{inCohort(first)}.{' '}
      <span className="max-wide:hidden">Work after that is marked late.</span>
    </span>
  );
}
