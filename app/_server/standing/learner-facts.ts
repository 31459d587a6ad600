/** Reads what many learners have done and are doing, regardless of what their cohort has set. */
import type { Activity, Tried } from '#content/course/measure.ts';
import { remembered } from '#content/course/remembered.ts';
import { forCohort } from '#content/standing/cohort-count.ts';
import type { AttemptItem, ReviewState, WorkItem } from '#content/standing/work.ts';
import type { OpenAttempt } from '#content/trouble/stuck.ts';
import { isAtWork, usedMs } from '#domain/attempt/state.ts';
import { now } from '#domain/clock.ts';
import { dateOf } from '#domain/bulk-sql.ts';
import {
  readActivity,
  readPasses,
  readWritings,
  type ActivityRow,
  type AttemptColumns,
  type PassRow,
  type UnendedRow,
  type WritingRow,
} from './learner-rows.ts';
import { readVersions } from './rows-by-learner.ts';
import { readTries } from './tries.ts';

/** Returns one entry per account id in `ids`. The caller must have checked the policy. */
export async function listLearnerFacts(ids: readonly string[]): Promise<Map<string, Activity>> {
  const [versions, activity] = await Promise.all([readVersions(ids), readActivity(ids)]);
  const [tries, passes, writings] = await Promise.all([
    readTries(versions),
    readPasses(versions),
    readWritings(versions),
  ]);
  const at = now();
  return new Map(
    activity.map((row) => {
      const id = row.accountId;
      return [id, factsOf(row, tries.get(id)!, passes.get(id)!, writings.get(id)!, at)];
    }),
  );
}

const workOf = remembered((passes: readonly PassRow[], writings: readonly WritingRow[]) => [
  ...passes.map(passItem),
  ...forCohort(writings.map(writingItem)),
]);

function factsOf(
  { activeMs, unended }: ActivityRow,
  katas: readonly Tried[],
  passes: readonly PassRow[],
  writings: readonly WritingRow[],
  at: Date,
): Activity {
  const seenMs = Math.max(
    activeMs ?? -Infinity,
    ...katas.map(({ triedAt }) => triedAt.getTime()),
    ...writings.map(({ atMs }) => atMs),
  );
  return {
    work: workOf(passes, writings),
    katas,
    open: (unended ?? []).flatMap((row) => openAttempt(row, katas, at) ?? []),
    seenAt: seenMs === -Infinity ? null : new Date(seenMs),
  };
}

/** Null if the learner is no longer at work on it. */
function openAttempt(row: UnendedRow, katas: readonly Tried[], at: Date): OpenAttempt | null {
  const [startedAt, deadlineAt, savedAt] = [new Date(row.startedMs), dateOf(row.deadlineMs), dateOf(row.savedMs)];
  if (!isAtWork({ startedAt, deadlineAt, endedAt: null }, savedAt, at)) return null;
  const tried = katas.find(({ kata }) => kata === row.kata)?.triedAt ?? null;
  const last = savedAt === null || (tried !== null && tried > savedAt) ? tried : savedAt;
  return { kata: row.kata, startedAt, deadlineAt, workedAt: last !== null && last >= startedAt ? last : null };
}

function attemptItem(row: AttemptColumns): AttemptItem {
  const { attemptId: id, kata, incident, mode, number, end } = row;
  const [startedAt, deadlineAt, endedAt] = [new Date(row.startedMs), dateOf(row.deadlineMs), dateOf(row.endedMs)];
  return { id, kata, incident, mode, number, startedAt, deadlineAt, endedAt, end };
}

/** Fills in only what a requirement needs from a pass. The verdict's other fields are not read and stay empty. */
function passItem(row: PassRow): WorkItem {
  const { id, kata, language, pastedPercent, part } = row;
  const [at, attempt] = [new Date(row.atMs), attemptItem(row)];
  return {
    kind: 'submission',
    id,
    kata,
    language,
    pastedPercent,
    part,
    outcome: 'passed',
    at,
    attempt,
    usedMs: usedMs(attempt, at),
    headline: null,
    schedules: 0,
    suite: '',
    traceHash: '',
    bonus: [],
  };
}

function writingItem(row: WritingRow): WorkItem {
  const { kind, id, kata, incident, words } = row;
  const [at, attempt] = [new Date(row.atMs), row.attemptId === null ? null : attemptItem(row)];
  const used = attempt && usedMs(attempt, at);
  return { kind, id, kata, incident, words, at, attempt, usedMs: used, sentence: null, review: reviewOf(row) };
}

/** A cohort's count depends only on the latest review. The instructor's name is not read and stays empty. */
function reviewOf({ complete, outcome, selfAssessed, reviewedMs }: WritingRow): ReviewState {
  if (!complete) return { kind: 'incomplete' };
  if (outcome === null || reviewedMs === null) return { kind: 'waiting', for: 'instructor' };
  const at = new Date(reviewedMs);
  return { kind: outcome, at, by: selfAssessed ? { kind: 'writer' } : { kind: 'instructor', name: '' } };
}
