// @slow
import { beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { cohortOf, learnerIn, sentence, writtenBy } from '#server/work/review/testing/classroom.ts';
import { completeAlone } from '#server/work/standing/testing/self-assessed.ts';
import { selectOptionalWriting } from '#server/work/writing/queries.ts';
import ChangesPage from './changes/page.tsx';
import CohortChangesPage from './cohorts/[id]/changes/page.tsx';
import OwnIncidentPage from './cohorts/[id]/incidents/[own]/page.tsx';
import IncidentsPage from './cohorts/[id]/incidents/page.tsx';
import CohortPage from './cohorts/[id]/page.tsx';
import CohortsPage from './cohorts/page.tsx';
import ErasurePage from './people/[account]/erasure/page.tsx';
import PeoplePage from './people/page.tsx';
import StoredTextPage from './publications/[incident]/page.tsx';
import PublicationsPage from './publications/page.tsx';
import ReviewPage from './reviews/[id]/page.tsx';
import { selectQueueView } from './reviews/_queue/queue-view.ts';
import ExplanationsPage from './reviews/explanations/[kata]/page.tsx';
import ReviewsPage from './reviews/page.tsx';
import { minutesAgo, readThen } from './testing/work.ts';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

describe('reviews', () => {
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
    expect(await viewFrom()).toMatchObject({ previous, here, filter: { cohort }, afterwards: null });
    expect(await viewFrom('first')).toMatchObject({ afterwards: together });
    expect(await viewFrom(ids[0])).toMatchObject({ afterwards: `${together}&after=${ids[0]}` });

    const page = await readReview(writing.id);
    const entries = page.each('li').filter((line) => line.startsWith('Somebody'));
    expect(entries).toEqual(['3 h', '9 min', '5 min'].map((age) => `Somebody${age}Sentence, Raft leader election`));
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

  it('an instructor cannot open a former learner’s text from before they joined, or a malformed id', async () => {
    const learner = await learnerIn(cohort);
    const data = { joinedAt: minutesAgo(5), leftAt: minutesAgo(1) };
    await database().membership.updateMany({ where: { accountId: learner.id }, data });
    const earlier = await writtenBy(learner, { createdAt: minutesAgo(9) });
    for (const id of [earlier, 'nothing']) await expect(readReview(id)).rejects.toThrow('404');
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
    expect(second.text).toContain('1 of 2 waiting sentences in Autumn');
    expect(second.targetsOf('Open')).toEqual([`/reviews/${newer}?${filter}&page=${older}`]);
    const beyond = await readExplanations(`after=${newer}`);
    expect(beyond.text).toContain('That was the last page 2 sentences');
    expect(beyond.targetsOf('Review one by one')).toEqual([`/reviews?${filter}`]);
  });
});

it('only an instructor is offered a copy of the course, and changes to the cohort', async () => {
  const instructor = await someActor();
  const assistant = await someActor();
  const id = await cohortOf(instructor, assistant);
  await database().membership.updateMany({ where: { accountId: assistant.id }, data: { assistant: true } });
  await database().assignment.create({
    data: { cohortId: id, kata: 'raft-election', title: 'Raft', opens: '2090-01-02T09:00', due: '2090-01-13T23:59' },
  });
  const read = async (actor: Actor) => {
    const list = await readPage(CohortsPage, actor, { href: `/cohorts?copy=${id}` });
    const home = await readPage(CohortPage, actor, { params: { id } });
    return list.text + home.text + (await readPage(IncidentsPage, actor, { params: { id } })).text;
  };
  const leading = await read(instructor);
  const assisting = await read(assistant);
  for (const offer of ['New cohort name', 'Copy for next term', 'Rename', 'Archive cohort', 'Save choice']) {
    expect(leading).toContain(offer);
    expect(assisting).not.toContain(offer);
  }
  expect(leading).toMatch(/The last is then Friday,? 27 January 2090\./);
  expect(assisting).toContain('Autumn Assistant');
  await expect(readPage(OwnIncidentPage, assistant, { params: { id, own: 'new' } })).rejects.toThrow('404');
});

it.each([
  ['paused', null, 'Sending is paused.'],
  ['refused', new Date(8e12), 'Sending has a problem.'],
])('a cohort’s page says that the sending of grades is %s', async (code, dueAt, words) => {
  const instructor = await someActor();
  const id = await cohortOf(instructor);
  const course = { cohortId: id, deployment: '1', context: '1', title: 'Autumn', problem: 'Some cause.', dueAt };
  await database().platform.create({
    data: { name: 'Moodle', code, createdAt: new Date(), courses: { create: course } },
  });
  expect((await readPage(CohortPage, instructor, { params: { id } })).text).toContain(words);
});

describe('the operator’s pages', () => {
  const at = new Date('2026-03-01T10:00Z');
  let operator: Actor;
  let ada: Actor;
  let ben: Actor;

  const account = (name: string, more: Partial<Prisma.AccountCreateInput>) =>
    database().account.create({ data: { name, email: `${name.toLowerCase()}@uni.test`, passwordHash: '', ...more } });

  beforeAll(async () => {
    // The erasure page looks for backups there.
    vi.stubEnv('DATA_DIR', `${import.meta.dirname}/no-data`).stubEnv('BACKUP_DIR', '');
    operator = await account('Olga', { operator: true });
    ada = await account('Ada', { passwordAskedAt: new Date(), erasureRequest: { create: { askedAt: at } } });
    await cohortOf(ada);
    ben = await account('Ben', { removedAt: at });
    await account('Cy', { demo: true });
    const data = Array.from({ length: 52 }, (_, index) => ({ name: 'Student', email: `${index}@school.test` }));
    await database().account.createMany({ data });
  });

  it('an operator sees who waits for them, and only the actions that fit each account', async () => {
    const page = await readPage(PeoplePage, operator, { href: '/people?find=uni.test' });
    const present = (await database().account.count()) - 1;
    expect(page.text).toContain(`${present} accounts, plus 1 removed. 1 person has requested a password reset.`);
    expect(
      page
        .each('tr')
        .slice(1)
        .map((row) => row.replace(/^.* (?=\w+@)/, '')),
    ).toEqual([
      'ada@uni.test Instructor 0 requested New password link for Ada Manage',
      'cy@uni.test Learner, demo 0 Manage',
      'olga@uni.test Operator 0 You',
      'ben@uni.test Removed 0 Erase Restore',
    ]);
    expect(page.targetsOf('Review the request from Ada')).toEqual([`/people/${ada.id}/erasure`]);
    expect(page.targetsOf('Erase')).toEqual([`/people/${ben.id}/erasure`]);
    expect(page.text).not.toMatch(/Show \d+ more/);
  });

  it('an operator keeps their search when they ask for more people', async () => {
    const page = await readPage(PeoplePage, operator, { href: '/people?find=student' });
    expect(page.targetsOf('Show 2 more')).toEqual(['/people?find=student&most=150']);
  });

  it('an operator sees what an erasure does, and can decline only a request', async () => {
    const read = ({ id }: Actor) => readPage(ErasurePage, operator, { params: { account: id } });
    const asked = await read(ada);
    expect(asked.text).toContain('Autumn will have no instructor.');
    expect(asked.each('section')[0]).toMatch(/^Deleted .*ada@uni\.test\. Places in cohorts, with their grades 1$/);
    expect(asked.text).toMatch(/Erase for good .*Decline request$/);
    expect((await read(ben)).text).toMatch(/Erase for good$/);
    expect((await read(operator)).text).not.toContain('Erase for good');
  });

  it('a cohort’s history leads to its own older changes, and the operator’s also names the cohort', async () => {
    const id = await cohortOf();
    const change = { at, cohortId: id, detail: {} };
    await database().change.create({ data: { ...change, at: new Date(0), kind: 'cohort-archived' } });
    const later = { ...change, kind: 'code-replaced', byId: operator.id, byName: 'Olga' };
    await database().change.createMany({ data: Array.from({ length: 100 }, () => later) });
    const newest = await readPage(CohortChangesPage, operator, { params: { id } });
    expect(newest.each('tr')[1]).toBe('Olga Replaced the join code');
    const href = newest.targetsOf('Older changes')[0]!;
    expect(href).toContain(`/cohorts/${id}/changes?after=`);
    const older = await readPage(CohortChangesPage, operator, { params: { id }, href });
    expect(older.each('tbody')).toEqual(['Command line Archived the cohort']);
    expect(older.targetsOf('Older changes')).toEqual([]);
    expect((await readPage(ChangesPage, operator, { href })).targetsOf('Autumn')).toEqual([`/cohorts/${id}`]);
  });

  it('an operator sees which reports are stored, and reads their text', async () => {
    const incident = 'github-2018-10-21';
    await database().publisherText.create({
      data: { incident, text: Buffer.from('A link failed.'), words: 3, importedAt: at, importedById: operator.id },
    });
    const page = await readPage(PublicationsPage, operator);
    expect(page.text).toMatch(/ 1 of \d+ reports are stored/);
    expect(
      page
        .each('tr')
        .slice(1)
        .filter((row) => !row.endsWith('Not stored Upload')),
    ).toEqual([expect.stringMatching(/GitHub.*Stored, 3 words.*by Olga.*Replace Remove$/)]);
    expect(page.targetsOf('View text')).toContain(`/publications/${incident}`);
    expect((await readPage(StoredTextPage, operator, { params: { incident } })).each('article')).toEqual([
      'A link failed.',
    ]);
  });
});
