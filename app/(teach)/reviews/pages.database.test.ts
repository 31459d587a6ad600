import { beforeEach, expect, it, vi } from 'vitest';
import { database } from '#server/database.ts';
import { cohortOf, learnerIn, sentence, writtenBy } from '#server/review/testing/classroom.ts';
import type { Actor } from '#server/session/actor.ts';
import { completeAlone } from '#server/standing/testing/self-assessed.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { selectOptionalWriting } from '#server/writing/queries.ts';
import { minutesAgo, readThen } from '../testing/work.ts';
import ReviewPage from './[id]/page.tsx';
import { selectQueueView } from './_queue/queue-view.ts';
import ExplanationsPage from './explanations/[kata]/page.tsx';
import ReviewsPage from './page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const kata = 'raft-election';
let instructor: Actor;
let cohort: string;

beforeEach(async () => {
  instructor = await someActor();
  cohort = await cohortOf(instructor);
});

const waitingFor = async (minutes: number) => writtenBy(await learnerIn(cohort), { createdAt: minutesAgo(minutes) });
const readQueue = (query = '') => readThen(ReviewsPage, instructor, { href: `/?${query}` });
const readReview = (id: string) => readThen(ReviewPage, instructor, { params: { id }, href: `/?cohort=${cohort}` });
const readExplanations = (query = '') =>
  readThen(ExplanationsPage, instructor, { params: { kata }, href: `/?cohort=${cohort}&${query}` });

it('the queue opens the oldest text that matches, or says what else waits', async () => {
  expect((await readQueue()).each('h1')).toEqual(['Nothing to review']);
  await writtenBy(await learnerIn(await cohortOf(instructor)));
  expect((await readQueue(`cohort=${cohort}`)).each('h1')).toEqual(['Nothing to review in this cohort']);
  await waitingFor(5);
  const oldest = await waitingFor(9);
  const none = await readQueue(`cohort=${cohort}&kind=analysis`);
  expect(none.each('h1')).toEqual(['Nothing of this kind is left']);
  expect(none.targetsOf(none.each('li')[0]!)).toEqual([`/reviews?cohort=${cohort}`]);
  await expect(readQueue(`cohort=${cohort}`)).rejects.toMatchObject({
    digest: expect.stringContaining(`;/reviews/${oldest}?cohort=${cohort};`),
  });
});

it('a reviewer moves through the queue with their filter, or back to their page of explanations', async () => {
  const ids = [await waitingFor(180), await waitingFor(9), await waitingFor(5)];
  const [previous, here, next] = ids.map((id) => `/reviews/${id}?cohort=${cohort}`);
  const together = `/reviews/explanations/${kata}?cohort=${cohort}`;
  const writing = (await selectOptionalWriting(instructor, ids[1]!))!;
  const viewFrom = (page?: string) => selectQueueView(instructor, writing, { cohort }, page);
  expect(await viewFrom()).toMatchObject({ previous, here, next, afterwards: next });
  expect(await viewFrom('first')).toMatchObject({ afterwards: together });
  expect(await viewFrom(ids[0])).toMatchObject({ afterwards: `${together}&after=${ids[0]}` });

  const page = await readReview(writing.id);
  const entries = page.each('li').filter((line) => line.startsWith('Somebody'));
  expect(entries).toEqual(['3 h', '9 min', '5 min'].map((age) => `Somebody${age}Explanation, Raft leader election`));
  expect(entries.flatMap(page.targetsOf)).toEqual([previous, here, next]);
  expect(page.targetsOf('Review a page at once')).toEqual([together]);
  expect(page.text).toContain(sentence);
  expect(page.text).not.toMatch(/What changed|Earlier reviews|seen the key|can’t review/);
});

it('a reviewer sees why the last version was returned, and an old version leads to the newest', async () => {
  const learner = await learnerIn(cohort);
  const first = await writtenBy(learner);
  const returned = { outcome: 'returned', selfAssessed: false, marks: {}, remarks: [], reasons: 'Say why.' } as const;
  await database().review.create({
    data: { ...returned, writingId: first, reviewerId: instructor.id, createdAt: minutesAgo(9) },
  });
  const second = await writtenBy(learner, { createdAt: minutesAgo(5) });
  const newest = await readReview(second);
  expect(newest.text).toMatch(/Resubmitted: .*What changed.*Returned \(previous version\).*Say why\./);
  expect(newest.targetsOf('Review a page at once')).toEqual([]);
  const replaced = await readReview(first);
  expect(replaced.targetsOf('Review that one')).toEqual([`/reviews/${second}`]);
  expect(replaced.text).not.toContain('previous version');
  expect((await readExplanations()).text).toContain('The last version was returned: Say why.');
});

it('a reviewer learns that the author has seen the key, and can open an argument’s code', async () => {
  const learner = await learnerIn(cohort);
  const page = await readReview((await completeAlone(learner)).argument);
  const code = await database().submission.findFirstOrThrow({
    where: { accountId: learner.id, kata: 'idempotent-payments' },
  });
  expect(page.targetsOf('View the code that passed')).toEqual([`/submissions/${code.id}`]);
  expect(page.text).toContain('assessed this text themselves, so they have seen the key.');
  expect((await readExplanations()).text).toContain('Has seen the key');
});

it('an instructor cannot open their own text for review', async () => {
  await expect(readReview(await writtenBy(instructor))).rejects.toThrow('404');
});

it('a page of explanations keeps to its cohort, and says what is left after the last one', async () => {
  await writtenBy(await learnerIn(await cohortOf(instructor)));
  expect((await readExplanations()).targetsOf('Go to the queue')).toEqual([`/reviews?cohort=${cohort}`]);
  const older = await waitingFor(9);
  const newer = await waitingFor(5);
  const filter = `cohort=${cohort}&kind=explanation&kata=${kata}`;
  const first = await readExplanations();
  expect(first.text).toContain('Untick any to leave it out Accept 2 ticked');
  expect(first.targetsOf('Open')).toEqual([older, newer].map((id) => `/reviews/${id}?${filter}&page=first`));
  const second = await readExplanations(`after=${older}`);
  expect(second.text).toContain('1 of 2 waiting explanations in Autumn');
  expect(second.targetsOf('Open')).toEqual([`/reviews/${newer}?${filter}&page=${older}`]);
  const beyond = await readExplanations(`after=${newer}`);
  expect(beyond.text).toContain('That was the last page 2 explanations');
  expect(beyond.targetsOf('Review one by one')).toEqual([`/reviews?${filter}`]);
});
