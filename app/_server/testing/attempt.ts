/** Test steps for a learner's attempt at kata 1: start, save and submit at times that the test chooses. */
import { randomUUID } from 'node:crypto';
import { minuteMs } from '#contract/time-units.ts';
import { withClock } from '#domain/clock.ts';
import type { AttemptDetail } from '#domain/work/attempt/detail.ts';
import { jobsIn } from '#prisma/queue/testing/jobs.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { start } from '#server/work/attempt/requests.ts';
import { saveDraft } from '#server/work/draft/save.ts';
import { submitJob } from '#server/work/submission/submit.ts';
import { database } from '../database.ts';

export const kata = 'logical-clocks';
export const limitMs = 20 * minuteMs;
export const startedAt = new Date('2026-03-01T10:00:00Z');
export const deadlineAt = new Date(startedAt.getTime() + limitMs);
/** The time `ms` later than `date`. */
export const after = (date: Date, ms: number): Date => new Date(date.getTime() + ms);

/** Starts an attempt for `actor`. Throws if that is refused. */
export async function started(actor: Actor, mode: string, at = startedAt, over: object = {}): Promise<AttemptDetail> {
  const outcome = await withClock(at, () => start(actor, { kata, mode, ...over }));
  if (outcome.kind === 'refused') throw new Error(outcome.message);
  return outcome.attempt;
}

/** Submits a solution for `actor`. Throws if that is refused. */
export async function submitted(actor: Actor, at: Date, over: object = {}): Promise<{ id: string; attempt: string }> {
  const solution = { kata, language: 'typescript', source: 'export class Process {}', ...over };
  const outcome = await withClock(at, () => submitJob('submission', actor, solution));
  if (outcome.kind === 'refused') throw new Error(outcome.message);
  return outcome;
}

/** Saves a draft in an attempt and returns its revision. Throws unless it is saved. */
export async function saved(actor: Actor, attempt: string, at: Date, over: object = {}): Promise<number> {
  const last = await database().draft.findFirst({ where: { attemptId: attempt }, orderBy: { revision: 'desc' } });
  const draft = { tab: randomUUID(), base: last?.revision ?? 0, language: 'typescript', source: 'a draft', ...over };
  const outcome = await withClock(at, () => saveDraft(actor, { attempt }, draft));
  if (outcome.kind !== 'saved') throw new Error(outcome.kind);
  return outcome.revision;
}

/** The queue entries for the submission or run with this id. */
export const queuedJobs = async (id: string): Promise<unknown[]> =>
  (await jobsIn(database())).filter((job) => job.id === id);
