/** Reads an exam's room, in a fixed number of queries. */
import type { Assignment, Course } from '#content/course/course.ts';
import { byDate } from '#content/course/date-order.ts';
import { isExempt } from '#content/course/enrolment.ts';
import { askedExam, earnsByStages, examOf, otherExamWindow, type OwnExam } from '#content/course/exam.ts';
import type { Grade } from '#content/course/grade.ts';
import { stagesIn } from '#content/kata-files/material.ts';
import { stageAt } from '#content/trouble/stage-reached.ts';
import { tryIn } from '#content/trouble/stored-try.ts';
import { arrivedInTime, graceMs } from '#contract/attempt/attempt.ts';
import { silentAfterMs } from '#contract/exam/presence.ts';
import { isRecent } from '#contract/teaching/reopening.ts';
import { now } from '#domain/clock.ts';
import { datesOf } from '#domain/course/other-windows.ts';
import { readMaterial } from '#domain/kata/read-material.ts';
import { readHeldBack, type HeldBack } from '#domain/work/exam/held-back.ts';
import { readExamLearners, type ExamLearner } from '#domain/work/exam/room.ts';
import { listWaitingBrowsers, type WaitingBrowser } from '#domain/work/exam/seats.ts';
import { listRunningSittings } from '#domain/work/exam/sittings.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import { selectOptionalExam } from '#server/cohorts/assignment/select-course.ts';
import type { ManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { byName } from '#server/cohorts/cohort/queries.ts';
import { readSections } from '#server/cohorts/roster/sections.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { listKataReleases, type KataRelease } from '../release/release.ts';

export interface Writing {
  kind: 'writing';
  attempt: string;
  deadlineMs: number;
  /** When their browser was last heard from. Null unless that is too long ago. */
  silentMs: number | null;
}

export interface Done {
  kind: 'done';
  attempt: string;
  deadlineMs: number;
  endedMs: number;
  by: 'learner' | 'deadline';
  /** Whether it is recent enough to reopen, and whether they have begun another attempt at the kata since. */
  isRecent: boolean;
  hasPractised: boolean;
}

/** Where the room lists a learner. */
type RoomPlace = Writing | Done | { kind: 'not-started' | 'absent' };

export type RoomWindow = Pick<OwnExam, 'opensMs' | 'closesMs'>;

/** One learner's line. It holds nothing of their other work. */
export interface RoomRow {
  id: string;
  name: string;
  /** Only if another learner has the same name, or they are held back. */
  email: string | null;
  section: string | null;
  place: RoomPlace;
  /** How many they have started. */
  sittings: number;
  hasLeft: boolean;
  isExempt: boolean;
  /** Set if they cannot start until staff admit them. */
  heldBack?: HeldBack;
  /** The titles of its stages, if their sitting asks another kata than the usual one. */
  otherStages: readonly string[] | null;
  /** Set if they came during their window. Until then, the exam closed nothing to them. */
  arrival: { kind: 'joined' | 'rejoined'; atMs: number } | null;
  /** Without their extra time. Null if it is the usual one. */
  window: RoomWindow | null;
  /** Their extra time, and once they write, any granted minutes too. */
  minutesAdded: number;
  /** An index into their `otherStages`, or else the room's. */
  stage: number | 'passed' | null;
  /** Null until they are done. */
  grade: (Pick<Grade, 'points' | 'pending'> & { isAdjusted: boolean; sitting: number | null }) | null;
}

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
  /** One per own kata that the exam asks. */
  releases: readonly KataRelease[];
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
  const asked = learners.map(({ enrolment }) => askedExam(assignment, enrolment, nowMs));
  const [graded, waiting, sections, stagesOf, stored, unjoined, releases, heldBack] = await Promise.all([
    readGrades(asCohort(cohortId), accounts, { course }),
    listWaitingBrowsers(asCohort(cohortId)),
    readSections(cohortId),
    readStages([assignment, ...asked]),
    database().assignment.findFirst({ where: { cohortId, id }, select: { roomCode: true } }),
    listUnjoined(cohortId),
    listKataReleases(found, learners, nowMs),
    readHeldBack(asCohort(cohortId), id),
  ]);
  const namesakes = Map.groupBy(learners, ({ name }) => name);
  const rows = learners.map((one, index): RoomRow => {
    const { kata } = asked[index]!;
    const stages = stagesOf.get(kata)!;
    const otherStages = kata === assignment.kata ? null : stages.map(({ title }) => title);
    const grade = graded.learners.get(one.id)?.grades.find(isOfExam);
    const email = namesakes.get(one.name)!.length > 1 || heldBack.has(one.id) ? one.email : null;
    return {
      ...roomRow(one, { assignment, stages, grade, nowMs }),
      otherStages,
      email,
      section: sections.get(one.id) ?? null,
      ...(heldBack.has(one.id) && { heldBack: heldBack.get(one.id) }),
    };
  });
  const writers = new Map(rows.flatMap((row) => (row.place.kind === 'writing' ? [[row.place.attempt, row]] : [])));
  return {
    cohort,
    exam: roomExam(assignment, stored?.roomCode ?? null),
    window: { opensMs: assignment.opensMs!, closesMs: assignment.closesMs! },
    zone: course.zone,
    stages: stagesOf.get(assignment.kata)!.map(({ title }) => title),
    rows: rows.toSorted((one, other) => byName.compare(one.name, other.name) || one.id.localeCompare(other.id)),
    waiters: waiting.flatMap((one) => (writers.has(one.attempt) ? { ...one, learner: writers.get(one.attempt)! } : [])),
    unjoined,
    releases,
    nowMs,
  };
}

/** By kata. */
async function readStages(exams: readonly Assignment[]) {
  const distinct = new Map(exams.map((one) => [one.kata, one])).values();
  const read = async ({ kata, definition, languages }: Assignment) =>
    [kata, stagesIn(await readMaterial(database(), definition), languages[0])] as const;
  return new Map(await Promise.all([...distinct].map(read)));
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

type RowFacts = { assignment: Assignment; stages: readonly { id: string }[]; grade: Grade | undefined; nowMs: number };

function roomRow(learner: ExamLearner, facts: RowFacts): Omit<RoomRow, 'email' | 'section' | 'otherStages'> {
  const { id, name, enrolment, verdict } = learner;
  const { assignment, stages, grade, nowMs } = facts;
  const exam = examOf(assignment, enrolment, nowMs);
  const place = roomPlace(exam, learner, nowMs);
  const window = otherExamWindow(assignment, enrolment);
  return {
    id,
    name,
    place,
    sittings: enrolment.sittings.findLast((one) => one.assignment === assignment.id)?.number ?? 0,
    hasLeft: enrolment.leftMs !== null,
    isExempt: isExempt(assignment.id, enrolment),
    arrival: lateArrival(learner, exam),
    window: window ? { opensMs: window.opensMs!, closesMs: window.closesMs! } : null,
    minutesAdded: 'attempt' in place ? learner.minutesGranted : exam.extraMinutes,
    stage: verdict && (verdict.outcome === 'passed' ? 'passed' : stageAt(tryIn(verdict), stages)),
    grade: grade && place.kind === 'done' ? briefly(grade) : null,
  };
}

/** An attempt is done once its time is up, even if no worker has ended it yet. */
function roomPlace({ state }: OwnExam, learner: ExamLearner, nowMs: number): RoomPlace {
  if (!('sitting' in state)) return { kind: state.kind === 'missed' ? 'absent' : 'not-started' };
  const { attempt, deadlineMs } = state.sitting;
  const { heardMs, isFinished, hasPractised } = learner;
  if (state.kind === 'running' && arrivedInTime(new Date(deadlineMs), new Date(nowMs)))
    return { kind: 'writing', attempt, deadlineMs, silentMs: heardMs < nowMs - silentAfterMs ? heardMs : null };
  const endedMs = state.sitting.endedMs ?? deadlineMs;
  const by = isFinished ? 'learner' : 'deadline';
  return { kind: 'done', attempt, deadlineMs, endedMs, by, isRecent: isRecent(endedMs, nowMs), hasPractised };
}

const briefly = ({ points, pending, adjusted, exam }: Grade): RoomRow['grade'] => ({
  points,
  pending,
  isAdjusted: adjusted !== 'no',
  sitting: exam?.sitting ?? null,
});

function lateArrival({ enrolment, rejoinedMs }: ExamLearner, { opensMs, closesMs }: RoomWindow): RoomRow['arrival'] {
  const isDuring = (atMs: number): boolean => atMs >= opensMs && atMs < closesMs;
  const atMs = rejoinedMs?.find(isDuring);
  if (atMs !== undefined) return { kind: 'rejoined', atMs };
  return isDuring(enrolment.joinedMs) ? { kind: 'joined', atMs: enrolment.joinedMs } : null;
}

export interface RoomSummary {
  /** Its id. */
  assignment: string;
  title: string;
  /** A window that is open now, or else the next, or else the usual one. */
  window: RoomWindow;
  zone: string;
  writing: number;
  waiting: number;
}

/** What a cohort's page says about each of its exams. A cohort without exams costs no statement. */
export async function listRoomSummaries(cohortId: string, course: Course): Promise<RoomSummary[]> {
  const exams = course.assignments.filter(({ supervised }) => supervised).toSorted(byDate);
  if (exams.length === 0) return [];
  const { zone } = course;
  const nowMs = now().getTime();
  const [others, unended, waiters] = await Promise.all([
    database().otherWindow.findMany({
      where: { cohortId, opens: { not: null }, closes: { not: null } },
      distinct: ['assignment', 'opens', 'closes'],
    }),
    listRunningSittings(asCohort(cohortId)),
    listWaitingBrowsers(asCohort(cohortId)),
  ]);
  const running = unended.filter(({ deadlineAt }) => deadlineAt.getTime() >= nowMs - graceMs);
  const awaited = new Set(waiters.map(({ attempt }) => attempt));
  return exams.map((exam) => {
    const isOfExam = ({ assignment }: { assignment: string }): boolean => assignment === exam.id;
    const windows = [exam, ...others.filter(isOfExam).map((stored) => datesOf(stored, zone))].map(
      ({ opensMs, closesMs }) => ({ opensMs: opensMs!, closesMs: closesMs! }),
    );
    const [next] = windows
      .filter(({ closesMs }) => closesMs > nowMs)
      .toSorted((one, other) => one.opensMs - other.opensMs);
    const own = running.filter(isOfExam);
    const waiting = own.filter(({ id }) => awaited.has(id)).length;
    return { assignment: exam.id, title: exam.title, window: next ?? windows[0]!, zone, writing: own.length, waiting };
  });
}
