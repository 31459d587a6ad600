/** Reads an exam's room, in a fixed number of queries. */
import type { Assignment } from '#content/course/course.ts';
import { earnsByStages } from '#content/course/exam.ts';
import { stagesIn } from '#content/kata-files/material.ts';
import { now } from '#domain/clock.ts';
import { readMaterial } from '#domain/kata/read-material.ts';
import { readExamLearners } from '#domain/work/exam/room.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import type { ManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { readSections } from '#server/cohorts/roster/sections.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { listWaiting, type WaitingBrowser } from '#server/work/seat/waiting.ts';
import { roomRows, type RoomRow, type RoomWindow } from './room-row.ts';
import { selectOptionalExam } from './select-exam.ts';

export type Waiter = WaitingBrowser & { learner: RoomRow };

/** The browser gets the whole room, so this holds only what the page shows. */
interface RoomExam extends Pick<
  Assignment,
  'id' | 'kata' | 'title' | 'points' | 'examMinutes' | 'examNamed' | 'examFromMemory' | 'examHints'
> {
  kataTitle: string;
  byStages: boolean;
  roomCode: string | null;
}

export interface Room {
  cohort: ManagedCohort;
  exam: RoomExam;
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

/** Null unless the actor manages the cohort, it is open, and the assignment is one of its exams. */
export async function selectOptionalRoom(actor: Actor, cohortId: string, id: string): Promise<Room | null> {
  const found = await selectOptionalExam(actor, cohortId, id);
  if (found === null) return null;
  const { cohort, course, exam: assignment } = found;
  const isOfExam = (one: { assignment: string }): boolean => one.assignment === id;

  const nowMs = now().getTime();
  const learners = await readExamLearners(asCohort(cohortId), id, course.zone);
  const examined = learners.filter(({ enrolment }) => enrolment.sittings.some(isOfExam));
  const accounts = examined.map((learner) => learner.id);
  const attempts = examined.map(({ enrolment }) => enrolment.sittings.findLast(isOfExam)!.attempt);
  const [graded, waiting, sections, material, stored, unjoined] = await Promise.all([
    readGrades(asCohort(cohortId), accounts, { course }),
    listWaiting(attempts),
    readSections(cohortId),
    readMaterial(database(), assignment.definition),
    database().assignment.findFirst({ where: { cohortId, id }, select: { roomCode: true } }),
    listUnjoined(cohortId),
  ]);
  const stages = stagesIn(material, assignment.languages[0]);
  const findGrade = (account: string) => graded.learners.get(account)?.grades.find(isOfExam);
  const rows = roomRows(learners, { assignment, stages, sections, findGrade, nowMs });
  const writers = new Map(rows.flatMap((row) => (row.place.kind === 'writing' ? [[row.place.attempt, row]] : [])));
  return {
    cohort,
    exam: roomExam(assignment, stored?.roomCode ?? null),
    window: { opensMs: assignment.opensMs!, closesMs: assignment.closesMs! },
    zone: course.zone,
    stages: stages.map(({ title }) => title),
    rows,
    waiters: waiting.flatMap((one) => (writers.has(one.attempt) ? { ...one, learner: writers.get(one.attempt)! } : [])),
    unjoined,
    nowMs,
  };
}

function roomExam(exam: Assignment, roomCode: string | null): RoomExam {
  const { id, kata, definition, title, points, examMinutes, examNamed, examFromMemory, examHints } = exam;
  const rules = { examMinutes, examNamed, examFromMemory, examHints, byStages: earnsByStages(exam) };
  return { id, kata, kataTitle: definition.title, title, points, roomCode, ...rules };
}

async function listUnjoined(cohortId: string): Promise<Room['unjoined']> {
  const invitations = await database().invitation.findMany({
    where: { cohortId, accountId: null, unlistedAt: null },
    select: { name: true, email: true, section: true },
    orderBy: [{ name: 'asc' }, { email: 'asc' }],
  });
  return invitations.map(({ name, email, section }) => ({ name: name || email, section: section || null }));
}
