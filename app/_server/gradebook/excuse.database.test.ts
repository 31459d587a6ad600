import { expect, test } from 'vitest';
import { database } from '../database.ts';
import { ownLists } from '../own-data/lists.ts';
import type { Actor } from '../session/actor.ts';
import { withServerDatabase } from '../testing/database.ts';
import { excuseSchema, setExcuse } from './excuse.ts';
import { isGraded } from './gradebook.ts';
import { selectGradebook } from './select-gradebook.ts';
import { explain, pass, raft, someTerm } from './testing/term.ts';
import { listOwnCohorts } from '../cohort/own-memberships.ts';

withServerDatabase();

async function latenessIn({ instructor, cohortId }: { instructor: Actor; cohortId: string }) {
  const found = await selectGradebook(instructor, cohortId);
  return found.kind === 'found' && found.gradebook.rows.filter(isGraded).map(({ grades }) => grades[0]!.lateness);
}

test('an excuse covers one learner in one cohort, from before the work until it is withdrawn', async () => {
  const [term, other] = [await someTerm(), await someTerm()];
  const [ada] = [await term.member('Ada'), await term.member('Ben')];
  await database().membership.create({
    data: { cohortId: other.cohortId, accountId: ada.id, role: 'learner', sharesSince: new Date() },
  });
  const excuse = (excused: 'yes' | 'no') =>
    setExcuse(term.instructor, { cohort: term.cohortId, account: ada.id, kata: raft, excused });

  await Promise.all([excuse('yes'), excuse('yes')]);
  expect(await latenessIn(term)).toEqual(['excused', 'overdue']);
  await pass(ada, raft, '2020-12-06T10:00Z');
  await explain(ada, '2020-12-06T11:00Z', term.instructor);
  expect(await latenessIn(term)).toEqual(['excused', 'overdue']);
  expect(await latenessIn(other)).toEqual(['late']);
  expect(await ownLists['excusedLateness']!(ada.id)).toMatchObject([{ cohort: { name: 'Autumn' }, kata: raft }]);

  await excuse('no');
  await excuse('no');
  expect(await latenessIn(term)).toEqual(['late', 'overdue']);
  const logged = { byId: term.instructor.id, aboutId: ada.id, detail: { kata: raft } };
  expect(
    await database().change.findMany({ where: { cohortId: term.cohortId }, orderBy: { at: 'asc' } }),
  ).toMatchObject([
    { kind: 'lateness-excused', ...logged },
    { kind: 'excuse-withdrawn', ...logged },
  ]);
});

test('nobody excuses themselves, a former member, an unknown kata or work in an archived cohort', async () => {
  const { instructor, cohortId: cohort, ...term } = await someTerm();
  const [ada, gone] = [await term.member('Ada'), await term.member('Gone', { leftAt: new Date() })];
  const given = { cohort, account: ada.id, kata: raft, excused: 'yes' } as const;
  expect(excuseSchema.safeParse({ ...given, kata: 'raft\u0000' }).error?.issues[0]?.message).toBe('Kata not found.');
  expect(await setExcuse(ada, given)).toMatchObject({ message: 'Cohort not found.' });
  expect(await setExcuse({ ...ada, operator: true }, given)).toMatchObject({ kind: 'refused' });
  expect(await setExcuse(instructor, { ...given, account: gone.id })).toMatchObject({ kind: 'refused' });
  await database().cohort.update({ where: { id: cohort }, data: { archivedAt: new Date() } });
  expect(await setExcuse(instructor, given)).toMatchObject({ kind: 'refused' });
  expect(await database().excuse.count({ where: { cohortId: cohort } })).toBe(0);
});

test('withdrawing an excuse keeps those for other learners, katas and cohorts', async () => {
  const { instructor, cohortId, ...term } = await someTerm();
  const ada = await term.member('Ada');
  const excuse = { cohortId, accountId: ada.id, kata: raft, excusedAt: new Date(0) };
  const others = [
    { ...excuse, accountId: (await term.member('Ben')).id },
    { ...excuse, kata: 'logical-clocks' },
    { ...excuse, cohortId: (await someTerm()).cohortId },
  ];
  await database().excuse.createMany({ data: [excuse, ...others] });
  await setExcuse(instructor, { cohort: cohortId, account: ada.id, kata: raft, excused: 'no' });
  expect(await database().excuse.findMany()).toEqual(expect.arrayContaining(others));
  expect(await listOwnCohorts(ada.id)).toMatchObject([{ excused: ['logical-clocks'] }]);
});
