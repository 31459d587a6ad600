// @slow
import { randomUUID } from 'node:crypto';
import { beforeEach, expect, test, vi } from 'vitest';
import { adjustmentSchema } from '#contract/teaching/adjustment.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { withClock } from '#domain/clock.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { statementsOf } from '#prisma/testing/count-statements.ts';
import { database } from '#server/database.ts';
import { asCohort, asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { selectOptionalPulse } from '../board/pulse.ts';
import { etcd, explain, pass, raft, someTerm } from '../gradebook/testing/term.ts';
import { ownLists } from '../own-data/download.ts';
import { adjust, undo, withdrawExcuse } from './adjust.ts';
import { selectChoices, type Choices } from './select-choices.ts';
import { adjustAs, typedFor } from './testing/adjusting.ts';

withServerDatabase();

let term: Awaited<ReturnType<typeof someTerm>>;
let cohort: string;
let ada: Actor;
let ben: Actor;

beforeEach(async () => {
  term = await someTerm();
  cohort = term.cohortId;
  ada = await term.member('Ada');
  ben = await term.member('Ben');
});

type Typed = Parameters<typeof typedFor>[2];

const done = { kind: 'done' };
const refusal = (words: string) => ({ kind: 'refused', message: expect.stringContaining(words) as string });
const courseDue = '2020-10-25T23:59';
const due = '2020-11-01T12:00';

const save = (people: { id: string }[], typed: Typed) => adjustAs(term.instructor, cohort, people, typed);
const choices = async () => (await selectChoices(term.instructor, { cohort })) as Choices;
const batches = async () => (await choices()).assignments[0]!.batches;
const takeBack = (adjustments: string[], by = term.instructor) => undo(by, { cohort, assignment: raft, adjustments });
const gradeOf = async ({ id }: Actor) => (await readGrades(asCohort(cohort))).learners.get(id)!.grades[0]!;
const stored = () => database().adjustment.count({ where: { cohortId: cohort } });
const logOf = ({ id }: Actor) => database().change.findMany({ where: { aboutId: id }, orderBy: { id: 'asc' } });

/** Fills the dialog in now, and returns its Save button. */
async function opened(people: { id: string }[], typed: Typed) {
  const given = adjustmentSchema.parse(await typedFor(cohort, people, typed));
  return () => adjust(term.instructor, given);
}

async function finish(learner: Actor): Promise<void> {
  await pass(learner, raft, '2020-10-27T10:00Z');
  await explain(learner, '2020-10-27T10:00Z', term.instructor);
}

test('an instructor adjusts several learners, and the log says what each had before', async () => {
  await finish(ada);
  expect(await save([ada, ben], { points: '7,5', reason: 'Shared code.' })).toEqual(done);
  expect(await gradeOf(ada)).toMatchObject({ points: 7.5, earned: 20, adjusted: 'yes' });
  const detail = {
    kata: raft,
    points: { from: 20, to: 7.5 },
    title: 'Raft leader election',
    reason: 'Shared code.',
  };
  expect(await logOf(ada)).toMatchObject([
    { kind: 'grade-adjusted', cohortId: cohort, byId: term.instructor.id, detail },
  ]);
  expect(await logOf(ben)).toMatchObject([{ detail: { points: { from: 0, to: 7.5 } } }]);
  expect(await ownLists['adjustments']!(asViewer(ada))).toMatchObject([
    { cohort: { name: 'Autumn' }, kata: raft, points: 7.5, reason: 'Shared code.' },
  ]);
});

test('later work leaves the points alone, and saving them again clears the warning', async () => {
  await save([ada], { points: '0' });
  await finish(ada);
  expect(await gradeOf(ada)).toMatchObject({ points: 0, adjusted: 'overtaken' });
  await save([ada], { points: '0' });
  expect(await gradeOf(ada)).toMatchObject({ points: 0, adjusted: 'yes' });
});

test('the last adjustment counts, even from a site whose clock is behind', async () => {
  await save([ada], { points: '5' });
  await withClock(new Date('2021-01-01'), () => save([ada], { points: '6' }));
  expect(await gradeOf(ada)).toMatchObject({ points: 6 });
});

test('a double click saves once, and undoes once', async () => {
  const press = await opened([ada, ben], { points: '5' });
  expect(await Promise.all([press(), press()])).toEqual([done, done]);
  expect(await stored()).toBe(2);
  const { ids } = (await batches())[0]!;
  expect(await Promise.all([takeBack(ids), takeBack(ids)])).toEqual([done, done]);
  expect(await logOf(ada)).toMatchObject([{ kind: 'grade-adjusted' }, { kind: 'adjustment-undone' }]);
});

const changeRaft = (data: Prisma.AssignmentUpdateManyMutationInput) =>
  database().assignment.updateMany({ where: { cohortId: cohort, kata: raft }, data });

test.each<[string, () => Promise<unknown>, string]>([
  ['a colleague’s adjustment', () => save([ben], { points: '0' }), 'changed for Ben.'],
  ['new points from work', () => finish(ben), 'changed for Ben.'],
  ['a higher worth', () => changeRaft({ points: 40 }), 'changed for Ada and 1 other.'],
  ['a lower worth', () => changeRaft({ points: 4 }), 'worth 4 points'],
  ['the assignment’s removal', () => changeRaft({ isSet: false }), 'no longer in the course'],
])('a dialog that missed %s saves nothing', async (_what, meanwhile, words) => {
  const press = await opened([ada, ben], { points: '5' });
  await meanwhile();
  expect(await press()).toEqual(refusal(words));
  expect(await gradeOf(ada)).toMatchObject({ adjustments: [] });
  expect(await logOf(ada)).toEqual([]);
});

test('each assignment of a kata has its own adjustments', async () => {
  await database().assignment.create({ data: { cohortId: cohort, kata: raft, number: 2, title: 'Again', points: 10 } });
  const press = await opened([ada], { points: '15' });
  await save([ben], { points: '1' });
  await save([ada], { assignment: `${raft}--2`, points: '5' });
  expect(await press()).toEqual(done);
  expect((await choices()).learners[0]!.grades).toMatchObject({
    [raft]: { points: 15 },
    [`${raft}--2`]: { points: 5 },
  });
  expect((await logOf(ada))[0]).toMatchObject({ detail: { kata: raft, title: 'Again' } });
});

test('the dialog shows adjusted points scaled to today’s worth', async () => {
  await save([ada], { points: '18' });
  await changeRaft({ points: 10 });
  expect(await batches()).toMatchObject([{ points: 9 }]);
  expect((await choices()).learners[0]!.grades[raft]).toMatchObject({ points: 9 });
});

async function eraseBen(transaction: Prisma.TransactionClient): Promise<void> {
  await transaction.membership.deleteMany({ where: { accountId: ben.id } });
  await transaction.account.delete({ where: { id: ben.id } });
}

test.each<[string, (transaction: Prisma.TransactionClient) => Promise<unknown>, string]>([
  [
    'archiving',
    (other) => other.cohort.update({ where: { id: cohort }, data: { archivedAt: new Date() } }),
    'archived',
  ],
  ['an erasure', eraseBen, 'no longer in this cohort'],
])('an adjustment waits for %s, and then saves nothing', async (_what, meanwhile, words) => {
  const press = await opened([ada, ben], { points: '5' });
  const waiting = () => database().$queryRaw`
    select pid from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'`;
  const timeout = 20_000;
  const { answer } = await database().$transaction(
    async (transaction) => {
      await meanwhile(transaction);
      const pressed = press();
      await vi.waitFor(async () => expect(await waiting()).toHaveLength(1), { timeout });
      return { answer: pressed };
    },
    { timeout },
  );
  expect(await answer).toEqual(refusal(words));
  expect(await stored()).toBe(0);
});

test('a former member gets points only if their grades stay, and a private member none', async () => {
  const leftAt = new Date();
  const stays = await term.member('Cy', { leftAt, gradesStaySince: new Date(0) });
  const gone = await term.member('Di', { leftAt, gradesStaySince: null });
  const unshared = await term.member('Ed', { sharesSince: null, gradesStaySince: null });
  await term.invite('Cy', '1', { accountId: stays.id });
  await finish(unshared);
  expect(await save([ada, gone], { points: '5' })).toEqual(refusal('no longer in this cohort'));
  expect(await save([ada, unshared], { points: '5' })).toEqual(refusal('Leave out Ed.'));
  await save([stays], { points: '20' });
  expect((await choices()).learners).toMatchObject([
    { name: 'Ada', left: false, grades: { [raft]: { points: 0, adjusted: false } } },
    { name: 'Ben' },
    { name: 'Cy', left: true, section: 'A', grades: { [raft]: { points: 20, adjusted: true } } },
    { name: 'Ed', grades: { [raft]: { points: null, adjusted: false } } },
  ]);
});

test('nobody changes their own grade, or another cohort’s', async () => {
  await save([ada], { points: '0' });
  const { ids } = (await batches())[0]!;
  const operator = { ...ada, operator: true };
  for (const id of [ada.id, ada.id.toUpperCase()])
    expect(await adjustAs(operator, cohort, [{ id }], { points: '20' })).toEqual(refusal('your own'));
  expect(await takeBack(ids, operator)).toEqual(refusal('your own'));
  expect(await selectChoices(operator, { cohort })).toMatchObject({ learners: [{ name: 'Ben' }] });
  const other = await someTerm();
  await database().membership.create({ data: { cohortId: other.cohortId, accountId: ada.id, role: 'learner' } });
  await undo(other.instructor, { cohort: other.cohortId, assignment: raft, adjustments: ids });
  expect(await stored()).toBe(1);
});

test('undoing an earlier version’s batch brings back what each learner had, and keeps a later adjustment', async () => {
  await save([ada], { points: '12' });
  await save([ada, ben], { points: '1', reason: 'A slip.' });
  await database().adjustment.updateMany({ where: { cohortId: cohort, points: 1 }, data: { due } });
  await save([ben], { points: '3' });
  const slip = (await batches())[1]!;
  expect(slip).toMatchObject({ names: ['Ada', 'Ben'], points: 1, due, reason: 'A slip.' });
  await takeBack(slip.ids);
  expect(await gradeOf(ada)).toMatchObject({ points: 12, dueMs: Date.parse('2020-10-25T22:59Z') });
  expect(await gradeOf(ben)).toMatchObject({ points: 3 });
  const detail = { points: { from: 1, to: 12 }, due: { from: due, to: courseDue }, reason: 'A slip.' };
  expect((await logOf(ada)).at(-1)).toMatchObject({ kind: 'adjustment-undone', cohortId: cohort, detail });
});

test('a stored excuse holds until it is undone, and the other excuses stay', async () => {
  const excuse = { cohortId: cohort, accountId: ada.id, assignment: raft, excusedAt: new Date(0) };
  const others = [
    { ...excuse, accountId: ben.id },
    { ...excuse, assignment: etcd },
    { ...excuse, cohortId: (await someTerm()).cohortId },
  ];
  await database().excuse.createMany({ data: [excuse, ...others] });
  expect(await gradeOf(ada)).toMatchObject({ lateness: 'excused' });
  expect(await ownLists['excusedLateness']!(asViewer(ada))).toHaveLength(3);
  const press = () => withdrawExcuse(term.instructor, { cohort, assignment: raft, account: ada.id });
  await Promise.all([press(), press()]);
  expect(await gradeOf(ada)).toMatchObject({ lateness: 'overdue' });
  expect(await logOf(ada)).toMatchObject([{ kind: 'excuse-withdrawn', detail: { kata: raft } }]);
  expect(await database().excuse.findMany()).toEqual(expect.arrayContaining(others));
});

test('an open cohort’s page notices an adjustment and its undoing', async () => {
  const pulse = () => withClock(new Date(0), () => selectOptionalPulse(term.instructor, cohort));
  const before = await pulse();
  await save([ada], { points: '5' });
  const adjusted = await pulse();
  await takeBack((await batches())[0]!.ids);
  expect([before, await pulse()]).not.toContain(adjusted);
});

test('a whole class takes as many statements as two learners', async () => {
  const many = Array.from({ length: byDepth(30, 600) }, () => ({ id: randomUUID() }));
  await database().account.createMany({
    data: many.map(({ id }) => ({ id, name: 'Somebody', email: `${id}@example.test`, passwordHash: '' })),
  });
  await database().membership.createMany({
    data: many.map(({ id }) => ({ cohortId: cohort, accountId: id, role: 'learner', sharesSince: new Date() })),
  });
  async function costOf(people: { id: string }[]): Promise<number[]> {
    const saving = await statementsOf(await opened(people, { points: '5' }));
    const { ids } = (await batches())[0]!;
    expect(ids).toHaveLength(people.length);
    const undoing = await statementsOf(() => takeBack(ids));
    return [saving.length, undoing.length];
  }
  expect(await costOf(many)).toEqual(await costOf([ada, ben]));
  expect(await stored()).toBe(0);
});
