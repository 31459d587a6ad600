/** What a learner has under way in one kata. Pure. */
import type { Kata } from '#content/kata-definition/kata.ts';
import { analysesOf, explanationsOf } from '#content/standing/evidence.ts';
import { isSolved } from '#content/standing/family-marks.ts';
import { awaitsWriter } from '#content/standing/standing.ts';
import type { AttemptItem, WorkItem } from '#content/standing/work.ts';
import { arrivedInTime } from '#contract/attempt/attempt.ts';

export interface KataSummary {
  solved: boolean;
  /** The attempt whose clock is running, if any. */
  running: AttemptItem | null;
  /** Practice never ends by itself, so this is true only until the kata is solved. */
  practising: boolean;
  /** When the text that awaits an instructor was submitted. */
  waitingSince: Date | null;
}

export function summariseKata(
  { slug }: Kata,
  { attempts, work }: { attempts: readonly AttemptItem[]; work: readonly WorkItem[] },
  now: Date,
): KataSummary {
  const open = attempts.find(({ kata, end }) => kata === slug && end === null);
  const solved = isSolved(work, slug);
  const waiting = [...analysesOf(work, slug), ...explanationsOf(work, [slug])].find(
    ({ counting, writing }) => counting.kind === 'waits' && !awaitsWriter(writing!),
  );
  return {
    solved,
    running: open && open.mode !== 'practice' && arrivedInTime(open.deadlineAt, now) ? open : null,
    practising: open?.mode === 'practice' && !solved,
    waitingSince: waiting?.writing?.at ?? null,
  };
}
