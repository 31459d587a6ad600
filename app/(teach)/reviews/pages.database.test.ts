import { expect, it, vi } from 'vitest';
import WritingPage from '#app/(learn)/writings/[id]/page.tsx';
import { listWaitingIds } from '#domain/work/writing/queue.ts';
import { listWritings } from '#domain/work/writing/versions.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someTerm } from '#server/summaries/gradebook/testing/term.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { acceptExplanations, selectExplanationsPage } from '#server/work/review/explanations.ts';
import { recordSelfAssessment } from '#server/work/review/record-review.ts';
import { cohortOf, decide, learnerIn, sentence, writtenBy } from '#server/work/review/testing/classroom.ts';
import { selectLearnerWork } from '#server/work/standing/testing/own-work.ts';
import { selectOptionalWriting } from '#server/work/writing/queries.ts';
import { receiveExplanation, selectStandaloneState } from '#server/work/writing/standalone-texts.ts';
import ReviewPage from './[id]/page.tsx';
import ExplanationsPage from './explanations/[kata]/page.tsx';
import ReviewsPage from './page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const kata = 'raft-election';
const reviewersText = async (reader: Actor, id: string) =>
  (await readPage(ReviewPage, reader, { params: { id } })).text;
const writersText = async (reader: Actor, id: string) => (await readPage(WritingPage, reader, { params: { id } })).text;

/** Ann instructs Autumn, and Sam instructs Spring. A learner in both has written the text `id`. */
async function inTwoCohorts() {
  const ann = await someActor();
  const sam = await someActor();
  await database().account.update({ where: { id: sam.id }, data: { name: 'Sam' } });
  const autumn = await cohortOf(ann);
  const spring = await cohortOf(sam);
  await database().cohort.update({ where: { id: spring }, data: { name: 'Spring' } });
  const learner = await learnerIn(autumn, spring);
  return { ann, sam, autumn, spring, learner, id: await writtenBy(learner) };
}

async function revise(learner: Actor): Promise<string> {
  const answer = await receiveExplanation(learner, { kata, sentence });
  if (answer.kind !== 'accepted') throw new Error(JSON.stringify(answer));
  return answer.id;
}

const leave = ({ id: accountId }: Actor, cohortId: string) =>
  database().membership.updateMany({ where: { accountId, cohortId }, data: { leftAt: new Date('2021-01-01') } });

async function acceptPage(reviewer: Actor): Promise<void> {
  const page = await selectExplanationsPage(reviewer, { kata });
  const shown = page.shown!.explanations.map(({ id, seen }) => ({ writing: id, seen }));
  expect(await acceptExplanations(reviewer, { shown })).toMatchObject({ accepted: 1 });
}

const ways = [
  { way: 'alone', accept: (reviewer: Actor, id: string) => decide(reviewer, id, 'accepted') },
  { way: 'on a page', accept: acceptPage },
];

it.for(ways)(
  'a text accepted $way is logged in each of its open cohorts that the reviewer instructs',
  async ({ accept }) => {
    const reviewer = await someActor();
    const taught = [await cohortOf(reviewer), await cohortOf(reviewer)].toSorted();
    const archived = await cohortOf(reviewer);
    await database().cohort.update({ where: { id: archived }, data: { archivedAt: new Date() } });
    const id = await writtenBy(await learnerIn(...taught, archived, await cohortOf(await someActor())));
    await accept(reviewer, id);
    const { cohortIds } = await database().review.findFirstOrThrow({ where: { writingId: id } });
    expect(cohortIds.toSorted()).toEqual(taught);
    const logged = await database().change.findMany({ where: { byId: reviewer.id }, orderBy: { cohortId: 'asc' } });
    expect(logged.map(({ cohortId }) => cohortId)).toEqual(taught);
  },
);

it.for(ways)('a return stands, and hides the key, after another cohort accepts the text $way', async ({ accept }) => {
  const { ann, sam, learner, id } = await inTwoCohorts();
  await decide(sam, id, 'returned', 'Name the disk.');
  expect(await reviewersText(ann, id)).toContain('That doesn’t count in “Autumn”, where your review decides.');
  expect(await writersText(learner, id)).toContain('In “Autumn”, it’s still awaiting review.');
  await accept(ann, id);
  expect(await reviewersText(sam, id)).toContain('In “Spring”, Sam’s return counts.');
  const text = await writersText(learner, id);
  expect(text).toMatch(
    /Needs another try By Sam, Name the disk\. In “Autumn”, it’s still accepted.*In “Spring”, .*doesn’t count.*Submit sentence/,
  );
  expect(await selectOptionalWriting(learner, id)).toMatchObject({ rubric: null });
  expect(await listWritings(asViewer(learner))).toMatchObject([{ state: { kind: 'returned' } }]);
  expect((await selectLearnerWork(learner)).work).toMatchObject([{ review: { kind: 'accepted', alsoReturned: true } }]);
  const revised = await revise(learner);
  expect(await listWaitingIds(asViewer(sam), {})).toEqual([revised]);
});

it('an instructor returns what another cohort accepted, and the learner reads every cohort’s reasons', async () => {
  const { ann, sam, learner, id } = await inTwoCohorts();
  await decide(sam, id, 'accepted');
  expect(await reviewersText(ann, id)).toContain('Sam’s acceptance from another cohort counts until you review');
  await decide(ann, id, 'returned', 'Name the term.');
  expect(await writersText(learner, id)).toContain('In “Spring”, it’s still accepted. You’ll see the model answer');
  await decide(sam, id, 'returned', 'Name the disk.');
  expect(await writersText(learner, id)).toMatch(/Name the term.*Name the disk/);
});

it.for(ways)('a former member’s last version is accepted $way, and their later one never shows', async ({ accept }) => {
  const { ann, sam, autumn, spring, learner, id } = await inTwoCohorts();
  await decide(sam, id, 'returned');
  await leave(learner, autumn);
  await leave(learner, spring);
  expect(await writersText(learner, id)).toContain('it sees a new version only if you rejoin');
  const marks = { 'one-vote': 'met', durable: 'met', majority: 'met' };
  expect(await recordSelfAssessment(learner, { writing: await revise(learner), marks })).toMatchObject({
    outcome: 'accepted',
  });
  expect(await listWaitingIds(asViewer(ann), {})).toEqual([id]);
  expect(await selectOptionalWriting(ann, id)).toMatchObject({ followedBy: null, writerSawKey: false });
  expect(await selectStandaloneState(database(), ann, { kind: 'review', writing: id })).toMatchObject({ kind: 'open' });
  await accept(ann, id);
  expect(await listWaitingIds(asViewer(ann), {})).toEqual([]);
});

it('a section narrows the queue and the page of explanations, whatever its name holds', async () => {
  const term = await someTerm();
  const section = `<b>A&kind=x#'%`;
  const ids: string[] = [];
  for (const [index, own] of [section, 'B', `B, ${section}`].entries()) {
    const learner = await term.member(`Learner ${index}`);
    await term.invite('Listed', `${index}`, { accountId: learner.id, section: own });
    await term.invite('Dropped', `old${index}`, { accountId: learner.id, section: 'C', unlistedAt: new Date() });
    ids.push(await writtenBy(learner));
  }
  await writtenBy(await term.member('Not on the roster'));
  const query = new URLSearchParams({ section }).toString();
  const href = `/?${query}`;
  const review = await readPage(ReviewPage, term.instructor, { params: { id: ids[0]! }, href });
  expect(review.text).toContain(`All sections 4 ${section} 2 B 2 Kind of text`);
  expect(await listWaitingIds(asViewer(term.instructor), { section })).toEqual([ids[0], ids[2]]);
  expect(review.targetsOf('Review a page at once')).toEqual([`/reviews/explanations/${kata}?${query}`]);
  const page = await readPage(ExplanationsPage, term.instructor, { params: { kata }, href });
  expect(page.text).toContain(`2 of 2 waiting sentences, section ${section}`);
  const none = await readPage(ReviewsPage, term.instructor, { href: '/?section=C' });
  expect(none.text).toContain('Nothing to review in this section');
});
