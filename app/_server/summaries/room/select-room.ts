/** Reads an exam's room, in a fixed number of queries. */
import type { Exam } from '#content/course/course.ts';
import { readStages } from '#content/kata-files/read-stages.ts';
import { now } from '#domain/clock.ts';
import { readCourse } from '#domain/grade/read-course.ts';
import { readGrades } from '#domain/grade/read-grades.ts';
import { earnsByStages } from '#server/cohorts/assignment/exam-stake.ts';
import { selectManagedCohort, type ManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { readSections } from '#server/cohorts/roster/sections.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { listWaiting, type WaitingBrowser } from '#server/work/seat/waiting.ts';
import { readLearners } from './read-learners.ts';
import { rowsOf, type RoomRow, type RoomWindow } from './room-row.ts';

export type Waiter = WaitingBrowser & { learner: RoomRow };

export interface Room {
  cohort: ManagedCohort;
  kata: string;
  exam: Exam & { points: number; partial: boolean; roomCode: string | null };
  /** The usual one. */
  window: RoomWindow;
  zone: string;
  /** Their titles. */
  stages: readonly string[];
  /** By name. */
  rows: readonly RoomRow[];
  waiters: readonly Waiter[];
  /** People on the roster who have not joined. */
  unjoined: readonly Pick<RoomRow, 'name' | 'section'>[];
  nowMs: number;
}

/** Null unless the actor manages the cohort, it is open, and it sets the kata as an exam. */
export async function selectOptionalRoom(actor: Actor, cohortId: string, kata: string): Promise<Room | null> {
  const cohort = await selectManagedCohort(actor, cohortId);
  if (cohort === null || cohort.archived) return null;
  const course = await readCourse(database(), cohortId);
  const isOfKata = (one: { kata: string }): boolean => one.kata === kata;
  const set = course.katas.find(isOfKata);
  if (!set?.exam) return null;

  const nowMs = now().getTime();
  const learners = await readLearners(cohortId, kata, course.zone);
  const examined = learners.filter(({ enrolment }) => enrolment.sittings.some(isOfKata));
  const accounts = examined.map(({ id }) => id);
  const attempts = examined.map(({ enrolment }) => enrolment.sittings.findLast(isOfKata)!.attempt);
  const [graded, waiting, sections, kataStages, assignment, unjoined] = await Promise.all([
    readGrades(database(), cohortId, accounts, { course }),
    listWaiting(attempts),
    readSections(cohortId),
    readStages(() => course.languages?.[0]),
    database().assignment.findFirst({ where: { cohortId, kata }, select: { roomCode: true } }),
    listUnjoined(cohortId),
  ]);
  const stages = kataStages.get(kata) ?? [];
  const gradeOf = (account: string) => graded.learners.get(account)?.grades.find(isOfKata);
  const rows = rowsOf(learners, { kata, course, stages, sections, gradeOf, nowMs });
  const writers = new Map(rows.flatMap((row) => (row.place.kind === 'writing' ? [[row.place.attempt, row]] : [])));
  return {
    cohort,
    kata,
    exam: { ...set.exam, points: set.points, partial: earnsByStages(set), roomCode: assignment?.roomCode ?? null },
    window: course.windows.find(isOfKata)!,
    zone: course.zone,
    stages: stages.map(({ title }) => title),
    rows,
    waiters: waiting.flatMap((one) => (writers.has(one.attempt) ? { ...one, learner: writers.get(one.attempt)! } : [])),
    unjoined,
    nowMs,
  };
}

async function listUnjoined(cohortId: string): Promise<Room['unjoined']> {
  const invitations = await database().invitation.findMany({
    where: { cohortId, accountId: null, unlistedAt: null },
    select: { name: true, email: true, section: true },
    orderBy: [{ name: 'asc' }, { email: 'asc' }],
  });
  return invitations.map(({ name, email, section }) => ({ name: name || email, section: section || null }));
}
