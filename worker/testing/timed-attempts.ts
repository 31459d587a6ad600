/** Timed attempts with a fixed start and deadline, for tests of expiry. Call `withServerDatabase` first. */
import { randomUUID } from 'node:crypto';
import { PgBoss } from 'pg-boss';
import { afterAll, expect } from 'vitest';
import { graceMs } from '#contract/attempt/attempt.ts';
import { withClock } from '#domain/clock.ts';
import type { Expiry } from '#domain/work/attempt/end.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor } from '#server/testing/database.ts';
import { start } from '#server/work/attempt/requests.ts';
import { saveDraft } from '#server/work/draft/save.ts';
import { submitJob } from '#server/work/submission/submit.ts';
import { expire, type Expiring } from '../deadlines/expire.ts';

let opened: Promise<PgBoss> | undefined;
/** The worker's own end of the queue. */
export const queue = (): Promise<PgBoss> =>
  (opened ??= (async () => {
    const boss = new PgBoss({
      connectionString: process.env['DATABASE_URL']!,
      max: 2,
      migrate: false,
      schedule: false,
      supervise: false,
    });
    return boss.start();
  })());
afterAll(async () => (await opened)?.stop({ graceful: false }));

export const kata = 'logical-clocks';
export const startedAt = new Date('2026-03-01T10:00:00Z');
export const deadlineAt = new Date('2026-03-01T10:20:00Z');
export const after = (date: Date, ms: number): Date => new Date(date.getTime() + ms);
export const closed = after(deadlineAt, graceMs + 1);

export const expiring = (now: Date, over: Partial<Expiring> = {}): Expiring => ({
  database: database(),
  now: () => now,
  log: () => {},
  ...over,
});

/** Tries again while the attempt is locked, as a worker's next sweeps would. */
export async function expireAt(now: Date, attempt: string): Promise<Expiry> {
  const expiry = await expire(attempt, expiring(now));
  return expiry.kind === 'busy' ? expireAt(now, attempt) : expiry;
}

export async function timed(over: object = {}): Promise<{ actor: Actor; id: string }> {
  const actor = await someActor();
  const outcome = await withClock(startedAt, () => start(actor, { kata, mode: 'timed', ...over }));
  if (outcome.kind === 'refused') throw new Error(outcome.message);
  return { actor, id: outcome.attempt.id };
}

export async function save(
  actor: Actor,
  attempt: string,
  at: Date,
  source: string,
  prose: object | null = null,
): Promise<void> {
  const last = await database().draft.findFirst({ where: { attemptId: attempt }, orderBy: { revision: 'desc' } });
  const draft = { tab: last?.tab ?? randomUUID(), base: last?.revision ?? 0, language: 'typescript', source, prose };
  const outcome = await withClock(at, () => saveDraft(actor, { attempt }, draft));
  expect(outcome.kind).toBe('saved');
}

export const submit = (actor: Actor, at: Date, source: string) =>
  withClock(at, () => submitJob('submission', actor, { kata, language: 'typescript', source }));
export const submissionsOf = (attemptId: string) =>
  database().submission.findMany({ where: { attemptId }, orderBy: [{ createdAt: 'asc' }, { id: 'asc' }] });
export const text = ({ source }: { source: Uint8Array }): string => Buffer.from(source).toString();
