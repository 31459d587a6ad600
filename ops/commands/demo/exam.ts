/** The demo's exams and the homework on their kata, and what befell a few of those who sat the midterm. */
import { findKata } from '#content/catalogue.ts';
import { extraMinutesOf } from '#contract/teaching/extra-time.ts';
import { arrivalMinutes } from '#contract/teaching/window-length.ts';
import { ownWall } from '#contract/text/wall-time.ts';
import { minuteMs } from '#contract/time-units.ts';
import type { Rows } from '#domain/work/demo/write-term.ts';
import { examApproach } from './approaches.ts';
import { addCodeAttempt, type AttemptPlan } from './attempt.ts';
import { dayBefore } from './calendar.ts';
import { logChange, wallsOf, type Days } from './course.ts';
import { idAt } from './id-at.ts';
import type { Learner } from './learner.ts';
import { inOrder, someMistakes } from './solving.ts';

export type ExamStory = 'absent' | 'extra-time' | 'dead-laptop' | 'resit';
/** A pass before the homework opened, or after it was due. */
export type DrillStory = 'early' | 'late';

const { kata } = examApproach;
const minutes = findKata(kata)!.limitMinutes;
const assignment = `${kata}--2`;
const title = 'Midterm';
const drillDays: Days = [28, 18, 16];
const examDaysAgo = 15;
const resitDaysAgo = 13;
const finalDaysAgo = -30;

const later = (at: Date, byMinutes: number): Date => new Date(at.getTime() + byMinutes * minuteMs);

/** Between the classes and the evening, when nobody has another attempt (calendar.ts). */
const opening = (now: Date, daysAgo: number): Date => later(dayBefore(now, daysAgo), 17 * 60);

const windowFrom = (opensAt: Date) => ({
  opens: ownWall(opensAt.getTime()),
  closes: ownWall(later(opensAt, minutes + arrivalMinutes).getTime()),
});

/** Homework, a midterm and a final on one kata. Neither exam names it. */
export function drillAndExamsOf(cohortId: string, now: Date): Rows['assignments'] {
  const common = { cohortId, kata, partial: true };
  const exam = (daysAgo: number) => {
    const { opens, closes } = windowFrom(opening(now, daysAgo));
    return { ...common, opens, due: closes, points: 40, examMinutes: minutes };
  };
  return [
    { ...common, title: 'Leases', points: 10, ...wallsOf(now, drillDays) },
    { ...exam(examDaysAgo), number: 2, title, roomCode: 'LEASE' },
    { ...exam(finalDaysAgo), number: 3, title: 'Final', roomCode: 'HERON' },
  ];
}

/** The homework before the midterm. Without a story, the learner starts before it is due, but may not pass. */
export function drill(learner: Learner, readiness: number, story?: DrillStory): void {
  const { random, now } = learner;
  const [opens, due, closes] = drillDays;
  const daysAgo = story ? { early: opens + 2, late: closes }[story] : random.between(due, opens);
  const work = story || random.chance(readiness + 0.25) ? passing(learner) : failing(learner);
  addCodeAttempt(learner, { kata, mode: 'timed', startedAt: opening(now, daysAgo), ...work });
}

/** Without a story, the learner passes with the chance `readiness`, and otherwise runs out of time. */
export function sitExam(learner: Learner, readiness: number, story?: Exclude<ExamStory, 'absent'>): void {
  const opensAt = opening(learner.now, examDaysAgo);
  switch (story) {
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
  const window = windowFrom(opensAt);
  rows.otherWindows.push({ id: idAt(random, opensAt), cohortId, accountId, assignment, ...window, sitting: 2 });
  logChange(learner, { kind: 'resit-allowed', detail: { kata, title, ...window } }, opensAt);
  sit(learner, opensAt, passing(learner), 2);
}

type Work = Pick<AttemptPlan, 'tries' | 'end' | 'granted'>;

/** Returns the attempt's id. */
function sit(learner: Learner, opensAt: Date, work: Work, number = 1): string {
  const startedAt = later(opensAt, 2 * learner.random.fraction());
  return addCodeAttempt(learner, { kata, mode: 'timed', startedAt, sitting: { assignment, number }, ...work }).id;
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
