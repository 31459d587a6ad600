/** Who gets solutions and levels, by every query and route that gives them out. Exams have tests in ../visibility. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { findKata } from '#content/catalogue.ts';
import { levelSets } from '#content/level-sets.ts';
import { createPrisma } from '#prisma/client.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { releasedDatabase } from '#prisma/testing/released-database.ts';
import { applyMigrations } from '#prisma/upgrade/migrate.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { findFirstLevel, listLevels } from '../level/queries.ts';
import { answerLevel, answerPosition, answerWin } from '../level/requests.ts';
import { post, startClock, withPass } from '../level/testing/player.ts';
import { cohortOf, learnerIn } from '../review/testing/classroom.ts';
import type { SolutionAccess } from './policy.ts';
import { selectSolutions } from './queries.ts';

withServerDatabase();

const raft = findKata('raft-election')!;
const etcd = findKata('election-on-etcd')!;

async function expectAccess(actor: Actor, kind: SolutionAccess['kind']): Promise<void> {
  const isOpen = kind === 'shown' || kind === 'on-request';
  const unasked = await selectSolutions(actor, raft);
  expect(unasked.kind).toBe(kind);
  expect('solutions' in unasked).toBe(kind === 'shown');
  expect('solutions' in (await selectSolutions(actor, raft, { asked: true }))).toBe(isOpen);
  expect((await listLevels(actor))[0]!.access.kind).toBe(isOpen ? 'shown' : kind);
  const moves = levelSets[0]!.levels[0]!.shortest;
  for (const answer of [answerLevel, answerPosition, answerWin])
    expect((await answer(actor, { kata: raft.slug, level: '1' }, post({ moves }))).status).toBe(isOpen ? 200 : 403);
}

const cohorts = { strict: {}, lenient: { closedUntilPass: false }, archived: { archivedAt: new Date(0) } };
type CohortKind = keyof typeof cohorts;

const someCohort = async (kind: CohortKind): Promise<string> =>
  (await database().cohort.update({ where: { id: await cohortOf() }, data: cohorts[kind] })).id;

test.each<[CohortKind[], SolutionAccess['kind']]>([
  [[], 'on-request'],
  [['lenient'], 'on-request'],
  [['archived'], 'on-request'],
  [['lenient', 'archived'], 'on-request'],
  [['strict'], 'not-passed'],
  [['lenient', 'strict'], 'not-passed'],
])('a learner in the cohorts %j gets %s until they pass that very kata', async (kinds, before) => {
  const learner = await learnerIn(...(await Promise.all(kinds.map(someCohort))));
  await expectAccess(learner, before);
  await expectAccess(await withPass(learner, etcd.slug), before);
  await expectAccess(await withPass(learner, raft.slug), 'shown');
});

test('leaving a cohort opens nothing until it is archived', async () => {
  const learner = await learnerIn(await someCohort('strict'));
  await database().membership.updateMany({ where: { accountId: learner.id }, data: { leftAt: new Date() } });
  await expectAccess(learner, 'not-passed');
  await database().cohort.updateMany({
    where: { memberships: { some: { accountId: learner.id } } },
    data: { archivedAt: new Date() },
  });
  await expectAccess(learner, 'on-request');
});

test.each([
  ['timed', raft.slug],
  ['timed', 'election-on-zookeeper'],
  ['from_memory', raft.slug],
  ['from_memory', etcd.slug],
] as const)('a %s attempt at %s closes the whole family until it ends, even after a pass', async (mode, kata) => {
  const learner = await someActor();
  const { id } = await startClock(learner, kata, mode);
  await expectAccess(learner, 'attempt-open');
  await expectAccess(await withPass(learner, raft.slug), 'attempt-open');
  expect(await selectSolutions(learner, etcd, { asked: true })).toMatchObject({ attempt: { kata } });
  await database().attempt.update({ where: { id }, data: { endedAt: new Date(), end: 'expired' } });
  await expectAccess(learner, 'shown');
});

test('practice, another family’s clock and another learner’s clock close nothing', async () => {
  const learner = await someActor();
  await someAttempt(database(), learner.id, { kata: raft.slug });
  await startClock(learner, 'payments-on-redis', 'from_memory');
  await startClock(await someActor(), raft.slug, 'timed');
  await expectAccess(learner, 'on-request');
});

test('a kata leads to its family’s first level, whose goal any attempt from memory hides', async () => {
  const learner = await someActor();
  expect(await findFirstLevel(learner, findKata('logical-clocks')!)).toBeNull();
  expect(await findFirstLevel(learner, etcd)).toMatchObject({ kata: raft.slug, number: 1, access: { kind: 'shown' } });
  await startClock(learner, raft.slug, 'timed');
  expect(await findFirstLevel(learner, etcd)).toMatchObject({ access: { kind: 'attempt-open' } });
  await startClock(learner, etcd.slug, 'from_memory');
  expect(await findFirstLevel(learner, raft)).toBeNull();
});

test('a released version’s cohort stays closed after the upgrade @slow', async () => {
  const url = await releasedDatabase('0bcd02d5');
  await applyMigrations(url, null);
  const client = createPrisma(url, 'site');
  vi.stubGlobal('quorumDojoDatabase', client);
  onTestFinished(async () => {
    vi.unstubAllGlobals();
    await client.$disconnect();
  });
  expect(await client.cohort.count({ where: { closedUntilPass: false } })).toBe(0);
  const { id } = await client.cohort.findFirstOrThrow({ where: { archivedAt: null } });
  await expectAccess(await learnerIn(id), 'not-passed');
});
