/** What a cohort's page says about each of its exams. Checks no policy. */
import type { Course } from '#content/course/course.ts';
import { graceMs } from '#contract/attempt/attempt.ts';
import { now } from '#domain/clock.ts';
import { windowOf } from '#domain/grade/exam-windows.ts';
import { database } from '#server/database.ts';
import { listWaiting } from '#server/work/seat/waiting.ts';
import type { RoomWindow } from './room-row.ts';

export interface RoomSummary {
  kata: string;
  /** A window that is open now, or else the next, or else the usual one. */
  window: RoomWindow;
  zone: string;
  writing: number;
  waiting: number;
}

/** A cohort without exams costs no statement. */
export async function listRoomSummaries(cohortId: string, course: Course): Promise<RoomSummary[]> {
  if (course.windows.length === 0) return [];
  const { zone } = course;
  const nowMs = now().getTime();
  const isRunning = { sitting: { not: null }, endedAt: null, deadlineAt: { gte: new Date(nowMs - graceMs) } };
  const [others, running] = await Promise.all([
    database().otherWindow.findMany({ where: { cohortId }, distinct: ['kata', 'opens', 'closes'] }),
    database().attempt.findMany({ where: { examCohortId: cohortId, ...isRunning }, select: { id: true, kata: true } }),
  ]);
  const waiters = await listWaiting(running.map(({ id }) => id));
  const awaited = new Set(waiters.map(({ attempt }) => attempt));
  const unclosed = [...course.windows, ...others.map((stored) => windowOf(stored, zone))]
    .filter(({ closesMs }) => closesMs > nowMs)
    .toSorted((one, other) => one.opensMs - other.opensMs);
  return course.windows.map((usual) => {
    const { kata } = usual;
    const own = running.filter((one) => one.kata === kata);
    const window = unclosed.find((one) => one.kata === kata) ?? usual;
    return { kata, window, zone, writing: own.length, waiting: own.filter(({ id }) => awaited.has(id)).length };
  });
}
