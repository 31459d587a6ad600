import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import { explanationsPerPage } from '#contract/teaching/review-limits.ts';
import { countWaiting } from '#domain/work/writing/queue.ts';
import { statementsOf } from '#prisma/testing/count-statements.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { selectOptionalWriting } from '../writing/queries.ts';
import { acceptExplanations, selectExplanationsPage } from './explanations.ts';
import { recordSelfAssessment } from './record-review.ts';
import { cohortOf, decide, learnerIn, sentence, writtenBy } from './testing/classroom.ts';

withServerDatabase();

const kata = 'raft-election';

async function someClass(size: number) {
  const instructor = await someActor();
  const colleague = await someActor();
  const cohort = await cohortOf(instructor, colleague);
  const learners = await Promise.all(Array.from({ length: size }, () => learnerIn(cohort)));
  const ids: string[] = [];
  for (const learner of learners) ids.push(await writtenBy(learner));
  return { instructor, colleague, cohort, learners, ids };
}

const pageOf = async (actor: Actor, after?: string) =>
  (await selectExplanationsPage(actor, { kata, after })).shown?.explanations ?? [];
const accept = (actor: Actor | null, shown: readonly { id: string; seen?: string | null }[]) =>
  acceptExplanations(actor, { shown: shown.map(({ id, seen = null }) => ({ writing: id, seen })) });
const sendBack = (actor: Actor, writing: string) => decide(actor, writing, 'returned', 'On disk?');

it('the ticked explanations get a review without marks and an entry in the log, and the others wait', async () => {
  const { instructor, cohort, learners, ids } = await someClass(3);
  const [first, , third] = await pageOf(instructor);
  expect(first).toMatchObject({ id: ids[0], sentence, seen: null, writerSawKey: false, begun: false });
  const done = { kind: 'done', accepted: 2, passedOver: [], unavailable: 0 };
  expect(await accept(instructor, [first!, third!, first!])).toEqual(done);
  expect(await pageOf(instructor)).toMatchObject([{ id: ids[1] }]);
  const own = await selectOptionalWriting(learners[0]!, ids[0]!);
  expect(own).toMatchObject({ state: { kind: 'accepted', review: { selfAssessed: false } } });
  expect(own?.reviews.map(({ marks }) => marks)).toEqual([{}]);
  expect(own?.rubric).not.toBeNull();
  expect(await database().change.findMany({ where: { cohortId: cohort }, orderBy: { id: 'asc' } })).toMatchObject(
    [0, 2].map((index) => ({
      kind: 'text-reviewed',
      byId: instructor.id,
      aboutId: learners[index]!.id,
      aboutName: 'Somebody',
      detail: { kata, writing: ids[index], outcome: 'accepted' },
    })),
  );
});

it('accepting many explanations takes no more SQL statements than accepting one', async () => {
  const small = await someClass(1);
  const large = await someClass(explanationsPerPage + 2);
  const cost = async ({ instructor }: typeof small) =>
    (await statementsOf(async () => accept(instructor, (await pageOf(instructor)).slice(-24)))).length;
  expect(await cost(large)).toBe(await cost(small));
  expect(await countWaiting(asViewer(large.instructor))).toBe(3);
  const next = await pageOf(large.instructor, large.ids[explanationsPerPage - 1]);
  expect(next.map(({ id }) => id)).toEqual(large.ids.slice(-2));
});

it('accepting a page skips and reports texts that were reviewed, replaced or begun meanwhile', async () => {
  const { instructor, colleague, learners, ids } = await someClass(4);
  const page = await pageOf(instructor);
  await sendBack(colleague, ids[0]!);
  await sendBack(colleague, ids[1]!);
  const newer = await writtenBy(learners[1]!);
  const draft = { revision: 1, tab: randomUUID(), prose: new Uint8Array(), savedAt: new Date() };
  await database().standaloneDraft.create({ data: { accountId: instructor.id, text: `review/${ids[2]}`, ...draft } });
  expect(await accept(instructor, page)).toMatchObject({
    accepted: 1,
    passedOver: [
      { open: ids[0], why: 'reviewed', by: 'Somebody', outcome: 'returned' },
      { open: newer, why: 'replaced' },
      { open: ids[2], why: 'begun' },
    ],
  });
  expect(await pageOf(instructor)).toMatchObject([
    { id: ids[2], begun: true },
    { id: newer, returnedFor: ['On disk?'] },
  ]);
});

it('two instructors who accept the same page at once review each text once', async () => {
  const { instructor, colleague, ids } = await someClass(5);
  const page = await pageOf(instructor);
  const answers = await Promise.all([accept(instructor, page), accept(colleague, page.toReversed())]);
  expect(answers.map((answer) => answer.kind === 'done' && answer.accepted).toSorted()).toEqual([0, 5]);
  expect(await database().review.count({ where: { writingId: { in: ids } } })).toBe(5);
});

it('a self-assessed explanation is marked as such, and then counts for the cohort', async () => {
  const instructor = await someActor();
  const learner = await someActor();
  const writing = await writtenBy(learner);
  await recordSelfAssessment(learner, { writing, marks: { 'one-vote': 'met', durable: 'met', majority: 'met' } });
  const cohortId = await cohortOf(instructor);
  await database().membership.create({ data: { cohortId, accountId: learner.id, role: 'learner' } });
  const page = await pageOf(instructor);
  expect(page).toMatchObject([{ writerSawKey: true }]);
  expect(await accept(instructor, page)).toMatchObject({ accepted: 1 });
  expect(await selectOptionalWriting(learner, writing)).toMatchObject({ acceptedByWriterOnly: false });
});

it('accepting a page covers only texts that the instructor may review, and reveals no others', async () => {
  const { instructor, cohort, learners, ids } = await someClass(2);
  const leaver = await learnerIn(cohort);
  const beforeLeaving = await writtenBy(leaver);
  await database().membership.updateMany({ where: { accountId: leaver.id }, data: { leftAt: new Date() } });
  const others = [
    await writtenBy(leaver, { kata: 'logical-clocks', createdAt: new Date(Date.now() + 60_000) }),
    await writtenBy(learners[0]!, { kind: 'argument', kata: 'idempotent-payments' }),
    await writtenBy(instructor),
    (await someClass(1)).ids[0]!,
    randomUUID(),
  ];
  const shown = [ids[0]!, beforeLeaving, ...others].map((id) => ({ id }));
  expect(await accept(instructor, shown)).toEqual({ kind: 'done', accepted: 2, passedOver: [], unavailable: 5 });
  const notFound = { kind: 'refused', message: 'Written work not found.' };
  const operator = await someActor(true);
  expect(await selectExplanationsPage(operator, { kata, cohort })).toEqual({ total: 0, shown: null });
  for (const actor of [operator, learners[1]!]) expect(await accept(actor, [{ id: ids[1]! }])).toEqual(notFound);
  await database().cohort.update({ where: { id: cohort }, data: { archivedAt: new Date() } });
  expect(await accept(instructor, [{ id: ids[1]! }])).toEqual(notFound);
});

it('an instructor cannot accept an empty or overfull page', async () => {
  const actor = await someActor();
  const many = Array.from({ length: explanationsPerPage + 1 }, () => ({ id: randomUUID() }));
  expect(await accept(actor, [])).toMatchObject({ message: 'Tick at least one sentence.' });
  expect(await accept(actor, many)).toMatchObject({ message: 'You can accept up to 25 sentences at once.' });
});
