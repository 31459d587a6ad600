/** Which sittings can be reopened, and what that does to their times. Pure. */
import { isRecent, reopenHoursMax } from '#contract/teaching/reopening.ts';
import { minuteMs } from '#contract/time-units.ts';
import { attemptState, type AttemptTimes } from '#domain/attempt/state.ts';
import { allowed, denied, type Decision } from '#domain/decision.ts';
import type { Attempt } from '#prisma/generated/client.ts';

type Sitting = AttemptTimes & Pick<Attempt, 'accountId' | 'standardDeadlineAt'>;

interface Facts {
  /** Whether the course still has the exam. */
  isExam: boolean;
  hasResat: boolean;
  sitsAnother: boolean;
  /** Whether the request names no other attempt. */
  isAlone: boolean;
}

/** The actor manages the sitting's cohort. */
export function mayReopen(actor: { id: string }, sitting: Sitting, facts: Facts, at: Date): Decision {
  const state = attemptState(sitting, at);
  if (sitting.accountId === actor.id) return denied('You can’t reopen your own exam.');
  if (!facts.isExam) return denied('This assignment is no longer an exam.');
  if (state.kind === 'open') return denied('They’re already writing.');
  if (facts.hasResat) return denied('They have started a resit since.');
  if (facts.sitsAnother) return denied('They’re sitting another exam now.');
  if (!isRecent(endedMsOf(sitting), at.getTime()))
    return denied(`Their attempt ended over ${reopenHoursMax} hours ago. Allow a resit instead.`);
  const isFinished = state.kind === 'ended' && state.end !== 'expired';
  return isFinished && !facts.isAlone ? denied('They chose to finish, so reopen their attempt by itself.') : allowed;
}

const endedMsOf = ({ endedAt, deadlineAt }: Sitting): number => (endedAt ?? deadlineAt!).getTime();

/** An ordinary attempt cannot be reopened, so the standard's clock stays stopped where the sitting ended. */
export const reopenedTimes = (
  sitting: Sitting,
  minutes: number,
  at: Date,
): Omit<Sitting, 'accountId' | 'startedAt'> => ({
  endedAt: null,
  end: null,
  deadlineAt: new Date(at.getTime() + minutes * minuteMs),
  standardDeadlineAt: new Date(Math.min(endedMsOf(sitting), sitting.standardDeadlineAt?.getTime() ?? Infinity)),
});
