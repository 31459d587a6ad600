import { randomUUID } from 'node:crypto';
import { beforeEach, expect, it, onTestFinished } from 'vitest';
import type { Job } from '#contract/job/queue.ts';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { createJobStore } from '#domain/work/judging/job-store.ts';
import { takeTurn } from '#domain/work/judging/take-turn.ts';
import { emptyQueue } from '#prisma/queue/testing/jobs.ts';
import { statementsOf } from '#prisma/testing/count-statements.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import { after, kata, started, startedAt, submitted } from '#server/testing/attempt.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { listening, statesOf } from '#server/testing/streams.ts';
import { jobEvents } from './events.ts';
import { submitJob } from './submit.ts';

withServerDatabase();
beforeEach(() => emptyQueue(database()));

const workerId = randomUUID();
const take = () => takeTurn('anybody', { reader: unrestricted(database(), 'worker'), workerId });
const finish = (id: string) =>
  createJobStore(unrestricted(database(), 'worker'), workerId).finish({
    kind: 'submission',
    id,
    verdict: internalErrorVerdict({ id, kata }),
  });

async function ask(actor: Actor, id: string, kind: Job['kind'] = 'submission'): Promise<Response> {
  const { sessionVersion: version } = await database().account.findUniqueOrThrow({ where: { id: actor.id } });
  const session: Session = { id: randomUUID(), accountId: actor.id, version, endsAt: startedAt };
  return jobEvents(session, kind, id, new Request('http://127.0.0.1/'));
}

/** A new learner's submission, and the stream of it. */
async function watched() {
  const actor = await someActor();
  const { id } = await submitted(actor, startedAt);
  await listening();
  const states = statesOf(await ask(actor, id));
  onTestFinished(() => states.close());
  return { actor, id, states };
}

it('a page hears of its job’s start and progress without a read, and of its result with one', async () => {
  const { id, states } = await watched();
  expect(await states.next()).toEqual({ kind: 'queued', ahead: 0 });
  const statements = await statementsOf(async () => {
    await take();
    expect(await states.next()).toEqual({ kind: 'running', schedules: 0, of: 0 });
    await createJobStore(unrestricted(database(), 'worker'), workerId).progress({ kind: 'submission', id }, 40, 1000);
    expect(await states.next()).toEqual({ kind: 'running', schedules: 40, of: 1000 });
    await finish(id);
    expect(await states.next()).toMatchObject({ kind: 'done' });
    expect(await states.next()).toBe('end');
  });
  const ofWorker = 3;
  expect(statements).toHaveLength(ofWorker + 1);
});

it('waiting pages share one read of the queue, which puts a timed submission ahead of them', async () => {
  const exam = await someActor();
  await started(exam, 'timed');
  const pages = [await watched(), await watched(), await watched()];
  const places = () => Promise.all(pages.map(({ states }) => states.next()));
  expect(await places()).toMatchObject([{ ahead: 0 }, { ahead: 1 }, { ahead: 2 }]);
  const { id } = await submitted(exam, startedAt);
  expect(await places()).toMatchObject([{ ahead: 1 }, { ahead: 2 }, { ahead: 3 }]);
  expect((await take())?.id).toBe(id);
  const statements = await statementsOf(async () => {
    await finish(id);
    expect(await places()).toMatchObject([{ ahead: 0 }, { ahead: 1 }, { ahead: 2 }]);
  });
  expect(statements.filter((text) => text.includes('string_agg'))).toHaveLength(1);
});

it('a run’s place counts only the runs before it, because it waits for no verdict', async () => {
  await submitted(await someActor(), startedAt);
  await take();
  for (const ahead of [0, 1]) {
    const actor = await someActor();
    const run = await submitJob('run', actor, { kata, language: 'typescript', source: '' });
    const states = statesOf(await ask(actor, run.kind === 'accepted' ? run.id : '', 'run'));
    expect(await states.next()).toEqual({ kind: 'queued', ahead });
    await states.close();
  }
});

it.each([
  [
    'its owner signs out everywhere',
    ({ id }: Actor) => database().account.update({ where: { id }, data: { sessionVersion: { increment: 1 } } }),
  ],
  ['a from-memory attempt begins', (actor: Actor) => started(actor, 'from-memory', after(startedAt, 1000))],
])('a stream ends without the verdict if %s', async (_what, happen) => {
  const { actor, id, states } = await watched();
  await states.next();
  await happen(actor);
  await finish(id);
  expect(await states.next()).toBe('end');
});

it('an instructor watches a submission only while it is shared, and never a run', async () => {
  const { actor, id } = await watched();
  const instructor = await someActor();
  expect((await ask(instructor, id)).status).toBe(404);
  const memberships = [
    { accountId: instructor.id, role: 'instructor' as const },
    { accountId: actor.id, role: 'learner' as const, sharesSince: startedAt },
  ];
  await database().cohort.create({
    data: { name: 'Autumn', joinCode: 'QX7M4KDP', memberships: { create: memberships } },
  });
  const states = statesOf(await ask(instructor, id));
  expect(await states.next()).toEqual({ kind: 'queued', ahead: 0 });
  await database().membership.updateMany({ where: { accountId: actor.id }, data: { sharesSince: null } });
  await finish(id);
  expect(await states.next()).toBe('end');

  await database().membership.updateMany({ where: { accountId: actor.id }, data: { sharesSince: startedAt } });
  const run = await submitJob('run', actor, { kata, language: 'typescript', source: '' });
  expect((await ask(instructor, run.kind === 'accepted' ? run.id : '', 'run')).status).toBe(404);
});
