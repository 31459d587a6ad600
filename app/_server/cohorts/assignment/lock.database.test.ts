import { randomUUID } from 'node:crypto';
import { expect, test } from 'vitest';
import { withClock } from '#domain/clock.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { after, deadlineAt, kata, saved, started, startedAt, submitted } from '#server/testing/attempt.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { start, startByForm } from '#server/work/attempt/requests.ts';
import { saveDraft } from '#server/work/draft/save.ts';
import { submitJob } from '#server/work/submission/submit.ts';

withServerDatabase();

const outage = 'outage-postmortem';
const opens = '2026-03-02T09:00';
const locked = { kind: 'refused', message: expect.stringContaining('until Mon 2 Mar, 09:00') };

const lockFor = ({ id: accountId }: Actor, membership: object = {}, cohort: object = {}) =>
  database().cohort.create({
    data: {
      name: 'Spring',
      joinCode: randomUUID(),
      ...cohort,
      assignments: { create: [kata, outage].map((slug) => ({ kata: slug, opens, locked: true })) },
      memberships: { create: { accountId, role: 'learner', ...membership } },
    },
  });

const attemptsOf = ({ id }: Actor) => database().attempt.findMany({ where: { accountId: id } });

test('a lock refuses every way into a new attempt until the kata opens', async () => {
  const learner = await someActor();
  await lockFor(learner);
  const form = new FormData();
  form.set('kata', kata);
  form.set('mode', 'timed');
  const code = { language: 'typescript', source: 'export class Process {}' };
  const kept = { ...locked, message: expect.stringMatching(/locked.*still in the editor/) };
  await withClock(startedAt, async () => {
    for (const mode of ['practice', 'timed', 'from-memory'])
      expect(await start(learner, { kata, mode })).toEqual(locked);
    expect(await start(learner, { kata: outage, mode: 'timed', incident: 'github-2018-10-21' })).toEqual(locked);
    expect(await startByForm(learner, form)).toEqual(locked);
    expect(await submitJob('submission', learner, { kata, ...code })).toEqual(kept);
    expect(await submitJob('run', learner, { kata, ...code })).toEqual(kept);
    expect(await saveDraft(learner, { kata }, { tab: randomUUID(), base: 0, ...code })).toMatchObject(locked);
  });
  expect(await attemptsOf(learner)).toEqual([]);
  expect(await started(learner, 'timed', new Date(`${opens}Z`))).toMatchObject({ number: 1 });
});

test('open practice continues under a lock, and a refused timed start does not end it', async () => {
  const learner = await someActor();
  const { id } = await started(learner, 'practice');
  await lockFor(learner);
  const later = after(startedAt, 1000);
  expect(await withClock(later, () => start(learner, { kata, mode: 'timed' }))).toEqual(locked);
  expect((await started(learner, 'practice', later)).id).toBe(id);
  expect(await saved(learner, id, later)).toBe(1);
  expect((await submitted(learner, later)).attempt).toBe(id);
  expect(await attemptsOf(learner)).toMatchObject([{ endedAt: null }]);
});

test('an open timed attempt keeps its overtime under a lock', async () => {
  const learner = await someActor();
  const { id } = await started(learner, 'timed');
  await lockFor(learner);
  await database().attempt.update({ where: { id }, data: { endedAt: deadlineAt, end: 'expired' } });
  const later = after(deadlineAt, 600_000);
  expect(await saved(learner, id, later)).toBe(1);
  expect((await submitted(learner, later)).attempt).toBe(id);
});

test.each([
  ['its instructor', { role: 'instructor' }, {}],
  ['a former member', { leftAt: startedAt }, {}],
  ['anyone, once it is archived', {}, { archivedAt: startedAt }],
])('a cohort does not lock out %s', async (_who, membership, cohort) => {
  const actor = await someActor();
  await lockFor(actor, membership, cohort);
  expect(await started(actor, 'timed')).toMatchObject({ number: 1 });
});
