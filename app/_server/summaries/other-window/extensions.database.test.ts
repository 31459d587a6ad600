import { expect, it } from 'vitest';
import { datesInEffect, hasMoved, holdersOf } from '#app/(teach)/cohorts/_windows/holders.ts';
import type { Terms } from '#content/course/terms.ts';
import type { NewWindow } from '#contract/teaching/other-window.ts';
import { withClock } from '#domain/clock.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import { editorOf } from '#server/cohorts/assignment/testing/editor.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { storeSitting } from '#server/testing/exam.ts';
import { pass, raft, someTerm } from '../gradebook/testing/term.ts';
import { selectWindows, setWindow, type Windows } from './windows.ts';

withServerDatabase();

/** Days of June 2020. */
type Days = Partial<Record<'opens' | 'due' | 'closes', number | null>>;

const wall = (day: number): string => `2020-06-${String(day).padStart(2, '0')}T12:00`;
const walls = (days: Days) => Object.fromEntries(Object.entries(days).map(([name, day]) => [name, day && wall(day)]));
const day = (ms: number | null): number | null => ms && new Date(ms).getUTCDate();
const plain = (text = ''): string => text.replaceAll(/[\u2068\u2069]/g, '');
const labA = { section: 'A' };
const labB = { section: 'B' };

/** Ada is in the sections that `cell` lists. A null title keeps the earlier rules. */
async function someHomework(usual: Days, { cell = 'A', ...more }: { cell?: string; title?: null } = {}) {
  const term = await someTerm();
  const { cohortId: cohort, instructor } = term;
  const key = { cohort, assignment: raft };
  const data = { title: 'Raft', due: null, ...walls(usual), ...more };
  await database().assignment.updateMany({ where: { cohortId: cohort, id: raft }, data });
  const ada = await term.member('Ada');
  await term.invite('Ada', '1', { accountId: ada.id, section: cell });
  const grade = async () => (await readGrades(asCohort(cohort))).learners.get(ada.id)!.grades[0]!;
  const editor = editorOf(cohort, instructor);
  return {
    ...term,
    ada,
    grade,
    editor,
    ends: async () => grade().then(({ dueMs, closesMs }) => [day(dueMs), day(closesMs)]),
    async give(days: Days, whom: NewWindow['for'] = { account: ada.id }) {
      const given = { ...key, for: whom, opens: null, due: null, closes: null, ...walls(days) };
      const answer = await withClock(new Date('2020-06-01'), () => setWindow(instructor, given));
      if (answer.kind !== 'done') throw new Error(answer.message);
      return plain(answer.moved);
    },
    async move(days: Days, terms: Partial<Terms> = {}) {
      const edits = { ...walls(days), ...terms };
      const asked = await editor.change(raft, edits);
      const answer = 'preview' in asked ? await editor.change(raft, edits, asked.preview) : asked;
      if (answer.kind !== 'done') throw new Error(answer.message);
      return plain(answer.message);
    },
    shown: async () => holdersOf((await selectWindows(instructor, key)) as Windows),
  };
}

it('a learner with an extension earns full points in time after the class is postponed past it', async () => {
  const { ada, give, move, grade, editor } = await someHomework({ closes: 11 });
  await give({ closes: 13 });
  await pass(ada, raft, '2020-06-15T10:00Z');
  expect(await editor.change(raft, { closes: wall(18) })).toMatchObject({ preview: { moved: [{ from: 0, to: 20 }] } });
  expect(await move({ closes: 18 })).toBe('Saved.');
  expect(await grade()).toMatchObject({ points: 20, lateness: 'not-late' });
});

it.for<[string, usual: Days, own: Days, moved: Days, ends: (number | null)[], isNamed: boolean]>([
  ['a later due time follows', { due: 11, closes: 25 }, { due: 13 }, { due: 18 }, [18, 25], false],
  ['a due time past the close follows the close', { closes: 11 }, { due: 13 }, { closes: 18 }, [18, 18], false],
  ['a repeated close follows', { due: 9, closes: 11 }, { due: 10, closes: 11 }, { closes: 18 }, [10, 18], false],
  ['an extension goes with a removed close', { closes: 11 }, { closes: 13 }, { closes: null }, [null, null], false],
  [
    'an extension goes with a removed due time',
    { due: 11 },
    { due: 13, closes: 14 },
    { due: null },
    [null, null],
    false,
  ],
  ['an extension stays if the class moves forward', { closes: 11 }, { closes: 13 }, { closes: 9 }, [13, 13], false],
  [
    'only the later of two ends follows',
    { due: 9, closes: 11 },
    { due: 8, closes: 13 },
    { due: 16, closes: 18 },
    [8, 18],
    true,
  ],
  [
    'an earlier close yields to a due time',
    { due: 8, closes: 11 },
    { due: 9, closes: 10 },
    { due: 16, closes: 18 },
    [16, 16],
    true,
  ],
  ['an earlier close stays behind', { closes: 11 }, { closes: 9 }, { closes: 18 }, [9, 9], true],
  ['an earlier close stays when the class passes it', { closes: 11 }, { closes: 9 }, { closes: 8 }, [9, 9], true],
  ['an earlier close stays when the class nears it', { closes: 11 }, { closes: 9 }, { closes: 10 }, [9, 9], false],
  ['a close stays if the class had none', { due: 11 }, { closes: 13 }, { closes: 18 }, [11, 13], true],
  ['an opening stays', { opens: 2, closes: 11 }, { opens: 3 }, { opens: 4 }, [11, 11], true],
])('when the class’s dates move, %s @slow', async ([, usual, own, moved, expected, isNamed]) => {
  for (const [whom, names] of [
    [undefined, 'Ada'],
    [labA, 'section “A” and Ada'],
  ] as const) {
    const { give, move, ends } = await someHomework(usual);
    await give(own, whom);
    expect(await move(moved)).toEqual(isNamed ? expect.stringContaining(`other dates of ${names}.`) : 'Saved.');
    expect(await ends()).toEqual(expected);
  }
});

it('an extension returns when the class is brought forward again, even if it was saved again meanwhile', async () => {
  const { give, move, ends, shown } = await someHomework({ due: 9, closes: 11 });
  await give({ closes: 13 });
  await move({ due: 16, closes: 18 });
  await give({ opens: 2, closes: 13 });
  expect(await ends()).toEqual([16, 18]);
  const holder = (await shown()).at(-1)!;
  expect([hasMoved(holder), datesInEffect(holder)]).toEqual([true, { opens: wall(2), due: null, closes: wall(18) }]);
  await move({ due: null, closes: null });
  expect(await move({ due: 9, closes: 11 })).toBe('Saved.');
  expect(await ends()).toEqual([9, 13]);
});

it('a date is compared with the class’s whenever it is saved', async () => {
  const { give, move, ends } = await someHomework({ closes: 11 });
  await give({ closes: 13 });
  await move({ closes: 18 });
  await give({ closes: 14 });
  expect(await ends()).toEqual([14, 14]);
  await move({ closes: 12 });
  await give({ closes: 14 });
  await move({ closes: 18 });
  expect(await ends()).toEqual([18, 18]);
});

it('a learner’s extension never ends before their section’s, but a date before their section’s stays', async () => {
  const { give, move, ends } = await someHomework({ closes: 11 });
  await give({ closes: 13 });
  expect(await give({ closes: 17 }, labA)).toBe('');
  expect(await ends()).toEqual([17, 17]);
  await give({ closes: 16 });
  expect(await give({ closes: 19 }, labA)).toContain('other dates of Ada.');
  expect(await ends()).toEqual([16, 16]);
  await move({ closes: 18 });
  expect(await ends()).toEqual([18, 18]);
});

it('a learner in two sections gets the later of each end, unless their whole cell has dates', async () => {
  const { invite, give, ends } = await someHomework({ due: 9, closes: 11 }, { cell: 'A and B' });
  await invite('Alan', '2', labB);
  await give({ opens: 2, due: 10, closes: 12 }, labA);
  await give({ due: 13, closes: 14 }, labB);
  expect(await ends()).toEqual([13, 14]);
  await give({ due: 8 }, { section: 'A and B' });
  expect(await ends()).toEqual([8, 14]);
});

it('extra minutes come on top of the date that has overtaken an extension', async () => {
  const { ada, give, move, grade } = await someHomework({ closes: 11 });
  await database().membership.updateMany({ where: { accountId: ada.id }, data: { extraMinutes: 30 } });
  await give({ closes: 13 });
  await move({ closes: 18 });
  expect(await grade()).toMatchObject({ closesMs: Date.parse('2020-06-18T12:30+02:00'), movedMinutes: 30 });
});

it('an extension under the earlier rules outlasts the edit that ends them', async () => {
  const { give, move, ends } = await someHomework({ due: 11 }, { title: null });
  await give({ due: 13 });
  await move({ due: 18, closes: 20 });
  expect(await ends()).toEqual([18, 20]);
});

it('an exam’s windows stay, and a move past them names those who have yet to sit', async () => {
  const { cohortId, member, give, move, shown } = await someHomework({});
  await move({ opens: 10, closes: 11 }, { supervised: true, examMinutes: 60 });
  const alan = await member('Alan');
  await give({ opens: 13, closes: 14 });
  await give({ opens: 5, closes: 6 }, { account: alan.id });
  await storeSitting(alan, cohortId, { kata: raft, assignment: raft, endedAt: new Date(), end: 'handed_in' });
  expect(await move({ opens: 11, closes: 12 })).not.toContain('overtook');
  expect(await move({ opens: 17, closes: 18 })).toContain('other dates of Ada.');
  expect((await shown()).find(({ name }) => name === 'Ada')!.applying).toMatchObject({ closes: wall(14) });
});

it('a long list names learners with dates of their own first, and counts the rest', async () => {
  const { member, invite, give, move } = await someHomework({ closes: 11 });
  for (let number = 10; number < 32; number += 1)
    await invite('', `${number}`, { accountId: (await member(`Learner ${number}`)).id });
  await give({ closes: 9 }, { account: (await member('Zoe')).id });
  await give({ closes: 10 }, labA);
  expect(await move({ closes: 18 })).toMatch(
    /of section “A”, Zoe, Ada, Learner 10, .* Learner 27 and 4 more learners\./,
  );
});
