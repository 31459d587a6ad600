import { expect, it } from 'vitest';
import { catalogue, findKata } from '#content/catalogue.ts';
import { levelSets } from '#content/level-sets.ts';
import { listAwards } from '#content/standing/awards.ts';
import { withClock } from '#domain/clock.ts';
import { readActivity } from '#domain/work/standing/activity.ts';
import { readVersions } from '#domain/work/standing/versions.ts';
import { statementsOf } from '#prisma/testing/count-statements.ts';
import { selectOptionalPlace } from '#server/cohorts/cohort/learner-place.ts';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectLearnerSheet } from '#server/summaries/learner/sheet.ts';
import { ownLists } from '#server/summaries/own-data/download.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { cohortOf, learnerIn } from '../review/testing/classroom.ts';
import { selectStanding } from '../standing/testing/own-work.ts';
import { selectCohortWins } from './cohort-wins.ts';
import { findLevel, listLevels } from './queries.ts';
import { claim, startClock, withPass } from './testing/player.ts';
import { keepWin, selectScores } from './wins.ts';

withServerDatabase();

const { kata, levels } = levelSets[0]!;
const { id: level, title, shortest } = levels[0]!;
const par = shortest.length;
const win = ({ id }: Actor, ...needless: string[]) => keepWin(id, kata, level, [...needless, ...shortest]);

async function someClass() {
  const instructor = await someActor();
  const cohort = await cohortOf(instructor);
  return {
    instructor,
    cohort,
    seen: async () => selectCohortWins(instructor, (await selectManagedCohort(instructor, cohort))!),
    sheetOf: async ({ id }: Actor) =>
      selectLearnerSheet(instructor, (await selectOptionalPlace(instructor, cohort, id))!),
  };
}

it.each(levelSets)('winning every level of $name earns a mark, and meets no requirement', async (set) => {
  const actor = await withPass(await someActor(), set.kata);
  const before = await selectStanding(actor);
  const earned = async () =>
    listAwards({ work: [], scores: await selectScores(actor), isFluent: false }, findKata(set.kata)!, catalogue).map(
      ({ title }) => title,
    );
  await keepWin(actor.id, set.kata, 'a-withdrawn-level', ['wait']);
  for (const [index, { shortest: moves }] of set.levels.entries()) {
    expect(await earned()).toEqual(index === 0 ? [] : [`Break it: ${index} of ${set.levels.length}`]);
    expect((await claim(actor, set.kata, index + 1, moves)).status).toBe(200);
  }
  expect(await earned()).toEqual(['Break it: every level']);
  expect(await selectStanding(actor)).toEqual(before);
});

it('pages get a level’s goal, its par and one’s own best, but no id', async () => {
  const actor = await someActor();
  const other = await someActor();
  await Promise.all([win(actor, 'wait'), win(other)]);
  const list = await listLevels(actor);
  const found = await findLevel(actor, kata, '1');
  expect(list[0]!.levels[0]).toEqual({ number: 1, title, par, best: par + 1 });
  expect(found).toMatchObject({ best: par + 1, count: levels.length, teaches: false });
  expect(await findLevel(actor, kata, String(levels.length))).toMatchObject({ best: null, next: null });
  for (const { id } of levels) expect(JSON.stringify([list, found])).not.toContain(id);
});

it('a win is in its owner’s download, and counts as activity', async () => {
  const actor = await someActor();
  const wonAt = new Date(Date.UTC(2027, 0, 1));
  await withClock(wonAt, () => win(actor));
  const kept = { kata, level, moves: shortest, moveCount: par, wonAt, firstWonAt: wonAt };
  expect(await ownLists['wins']!(asViewer(actor))).toEqual([kept]);
  expect(await readActivity(await readVersions(asViewer(actor)))).toMatchObject([{ activeMs: wonAt.getTime() }]);
});

it('instructors see each win at once, and only while its learner shares their work', async () => {
  const { instructor, cohort, seen, sheetOf } = await someClass();
  const shares = await learnerIn(cohort);
  const declined = await learnerIn(cohort);
  const left = await learnerIn(cohort);
  await database().membership.updateMany({ where: { accountId: declined.id }, data: { sharesSince: null } });
  await database().membership.updateMany({ where: { accountId: left.id }, data: { leftAt: new Date() } });
  expect((await seen()).winners).toEqual([]);

  for (const actor of [shares, declined, left, instructor, await learnerIn(await cohortOf())]) await win(actor, 'wait');
  expect(await seen()).toMatchObject({ sharing: 1, winners: [{ id: shares.id }] });
  expect((await seen()).katas[0]!.levels[0]).toMatchObject({ wonBy: 1, atPar: 0 });
  await win(shares);
  expect((await seen()).katas[0]!.levels[0]).toMatchObject({ wonBy: 1, atPar: 1 });
  expect((await sheetOf(shares)).work!.scores[0]!.levels[0]).toMatchObject({ par, best: par });
  expect((await sheetOf(declined)).work).toBeNull();

  await database().cohort.update({ where: { id: cohort }, data: { archivedAt: new Date() } });
  expect(await seen()).toMatchObject({ sharing: 0, winners: [] });
});

it('a larger cohort’s wins take no more statements', async () => {
  const { cohort, seen } = await someClass();
  await win(await learnerIn(cohort));
  const { length } = await statementsOf(seen);
  for (let more = 0; more < 3; more++) await win(await learnerIn(cohort));
  expect(await statementsOf(seen)).toHaveLength(length);
});

it('an instructor’s own from-memory attempt hides that kata’s level titles from them', async () => {
  const { instructor, cohort, seen, sheetOf } = await someClass();
  const learner = await learnerIn(cohort);
  await win(learner);
  await startClock(instructor, kata, 'from_memory');
  expect(JSON.stringify([await listLevels(instructor), await seen(), await sheetOf(learner)])).not.toContain(title);
});
