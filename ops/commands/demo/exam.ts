/** The demo's finished exam, and what befell a few of those who sat it. */
import { findKata } from '#content/catalogue.ts';
import { arrivalMinutes } from '#contract/teaching/exam-window.ts';
import { extraMinutesOf } from '#contract/teaching/extra-time.ts';
import { ownWall } from '#contract/text/wall-time.ts';
import { minuteMs } from '#contract/time-units.ts';
import { examApproach } from './approaches.ts';
import { addCodeAttempt, type AttemptPlan } from './attempt.ts';
import { dayBefore } from './calendar.ts';
import { logChange } from './course.ts';
import type { Learner } from './learner.ts';
import { idAt, type Rows } from './rows.ts';
import { inOrder, someMistakes } from './solving.ts';

export type ExamStory = 'absent' | 'extra-time' | 'dead-laptop' | 'resit';

const { kata } = examApproach;
const minutes = findKata(kata)!.limitMinutes;
const examDaysAgo = 15;
const resitDaysAgo = 13;

const later = (at: Date, byMinutes: number): Date => new Date(at.getTime() + byMinutes * minuteMs);

/** Between the classes and the evening, when nobody has another attempt (calendar.ts). */
const opening = (now: Date, daysAgo: number): Date => later(dayBefore(now, daysAgo), 17 * 60);

const windowFrom = (opensAt: Date) => ({
  opens: ownWall(opensAt.getTime()),
  closes: ownWall(later(opensAt, minutes + arrivalMinutes).getTime()),
});

export function examOf(cohortId: string, now: Date): Rows['assignments'][number] {
  const { opens, closes } = windowFrom(opening(now, examDaysAgo));
  return { cohortId, kata, opens, due: closes, points: 40, partial: true, examMinutes: minutes, roomCode: 'LEASE' };
}

/** Without a story, the learner passes with the chance `readiness`, and otherwise runs out of time. */
export function sitExam(learner: Learner, readiness: number, story?: ExamStory): void {
  const opensAt = opening(learner.now, examDaysAgo);
  switch (story) {
    case 'absent':
      return;
    case 'extra-time':
      return sitWithExtraTime(learner, opensAt);
    case 'dead-laptop': {
      const attempt = sit(learner, opensAt, {
        ...passing(learner, 28),
        granted: { minutes: 5, afterMs: 8 * minuteMs },
      });
      return logChange(learner, { kind: 'browser-admitted', detail: { kata, attempt } }, later(opensAt, 8));
    }
    case 'resit':
      sit(learner, opensAt, failing(learner));
      return resit(learner, opening(learner.now, resitDaysAgo));
    case undefined:
      sit(learner, opensAt, learner.random.chance(readiness) ? passing(learner) : failing(learner));
  }
}

function sitWithExtraTime(learner: Learner, opensAt: Date): void {
  const extra = { percent: 50, minutes: 0 };
  const membership = learner.rows.memberships.findLast(({ accountId }) => accountId === learner.id)!;
  membership.extraPercent = extra.percent;
  membership.extraById = learner.instructorId;
  logChange(learner, { kind: 'extra-time-set', detail: extra }, later(opensAt, -20));
  const granted = { minutes: extraMinutesOf(extra, minutes), afterMs: 0 };
  sit(learner, opensAt, { ...passing(learner, minutes + 8), granted });
}

function resit(learner: Learner, opensAt: Date): void {
  const { id: accountId, cohortId, rows, random } = learner;
  const window = { kata, ...windowFrom(opensAt) };
  rows.otherWindows.push({ id: idAt(random, opensAt), cohortId, accountId, ...window, sitting: 2 });
  logChange(learner, { kind: 'resit-allowed', detail: window }, opensAt);
  sit(learner, opensAt, { ...passing(learner), sitting: 2 });
}

type Work = Pick<AttemptPlan, 'tries' | 'end' | 'granted' | 'sitting'>;

/** Returns the attempt's id. */
function sit(learner: Learner, opensAt: Date, work: Work): string {
  const startedAt = later(opensAt, 2 * learner.random.fraction());
  return addCodeAttempt(learner, { kata, mode: 'timed', startedAt, sitting: 1, ...work }).id;
}

function passing(learner: Learner, usedMinutes = minutes * (0.55 + 0.4 * learner.random.fraction())): Work {
  const approach = learner.approachTo(kata);
  const mistakes = someMistakes(learner.random, approach, learner.random.below(3));
  const usedMs = usedMinutes * minuteMs;
  return {
    tries: inOrder([...mistakes, approach.solution], usedMs),
    end: { as: 'handed_in', afterMs: usedMs + 20_000 },
  };
}

function failing(learner: Learner): Work {
  const approach = learner.approachTo(kata);
  const [mistake] = someMistakes(learner.random, approach, 1);
  return { tries: inOrder([approach.unfinished], 0.7 * minutes * minuteMs), end: { as: 'expired', program: mistake! } };
}
