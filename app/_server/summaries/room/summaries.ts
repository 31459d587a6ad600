/** What a cohort's page says about each of its exams. */
import type { Course } from '#content/course/course.ts';
import { graceMs } from '#contract/attempt/attempt.ts';
import { now } from '#domain/clock.ts';
import { datesOf } from '#domain/course/other-windows.ts';
import { listRunningSittings } from '#domain/work/exam/sittings.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import { listWaiting } from '#server/work/seat/waiting.ts';
import type { RoomWindow } from './room-row.ts';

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

/** A cohort without exams costs no statement. */
export async function listRoomSummaries(cohortId: string, course: Course): Promise<RoomSummary[]> {
  const exams = course.assignments.filter(({ supervised }) => supervised);
  if (exams.length === 0) return [];
  const { zone } = course;
  const nowMs = now().getTime();
  const [others, unended] = await Promise.all([
    database().otherWindow.findMany({
      where: { cohortId, opens: { not: null }, closes: { not: null } },
      distinct: ['assignment', 'opens', 'closes'],
    }),
    listRunningSittings(asCohort(cohortId)),
  ]);
  const running = unended.filter(({ deadlineAt }) => deadlineAt.getTime() >= nowMs - graceMs);
  const waiters = await listWaiting(running.map(({ id }) => id));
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
