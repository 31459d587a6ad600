/** A cohort's own kata as one like any other, for those who may use it. */
import { expect, it, vi } from 'vitest';
import { parseJudgedParts } from '#content/folder-files/parse-folder.ts';
import { nextStepOf } from '#content/standing/next-step.ts';
import { withClock } from '#domain/clock.ts';
import { addOwnVersion, secretWord, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { listSubmissions } from '#domain/work/submission/list.ts';
import { selectOptionalSubmission } from '#domain/work/submission/submission.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { examKata, examMinute } from '#server/testing/exam.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { judged, pass, pastAttempt } from '#server/testing/stored-work.ts';
import { selectNotedRule } from '#server/work/announcement/announcements.ts';
import { start } from '#server/work/attempt/requests.ts';
import { selectDiscussion } from '#server/work/conversation/discussion.ts';
import { refusal } from '#server/work/exam/testing/candidate.ts';
import { homework, ownClass, zebraFailure } from '#server/work/exam/testing/own-class.ts';
import { cohortOf } from '#server/work/review/testing/classroom.ts';
import { selectProgress } from '#server/work/standing/progress.ts';
import HomePage from '../(home)/page.tsx';
import { generateMetadata as viewerTitle } from '../(viewer)/submissions/[id]/executions/[name]/page.tsx';
import AttemptPage from '../attempts/[id]/page.tsx';
import HistoryPage from '../attempts/page.tsx';
import SubmissionPage from '../submissions/[id]/page.tsx';
import KataPage from './[slug]/page.tsx';
import PassedPage from './[slug]/passed/page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const pageOf = (reader: Actor, slug: string, href?: string) => readPage(KataPage, reader, { params: { slug }, href });
const solutionsOf = (reader: Actor, slug: string) =>
  readPage(PassedPage, reader, { params: { slug }, href: '/?solutions=show' });

it('staff try a kata before it is set, and see its solutions', async () => {
  const { instructor, slug } = await ownClass(null);
  const { text } = await pageOf(instructor, slug);
  expect(text).toMatch(/Your course’s kata · Zebra census.*No two zebras.*Rangers count zebras.*what the judge checks/);
  expect((await solutionsOf(instructor, slug)).text).toContain('Each node counts its own adds');
  await judged(await pastAttempt(instructor, { kata: slug, contract: 1 }), 5, pass);
  expect((await solutionsOf(instructor, slug)).each('h1')).toEqual(['Zebra census, passed']);
});

it('a learner gets solutions, and links to them, only if the instructor says so', async () => {
  const { learner, slug } = await ownClass(homework);
  await expect(solutionsOf(learner, slug)).rejects.toMatchObject({
    digest: expect.stringContaining(`/katas/${slug};`),
  });
  await judged(await pastAttempt(learner, { kata: slug, contract: 1 }), 5, pass);
  expect((await pageOf(learner, slug)).text).not.toMatch(/See (the|other) solutions/);
  expect((await solutionsOf(learner, slug)).html).not.toMatch(/gossip|solution/i);

  await database().ownKata.update({ where: { slug }, data: { showsSolutions: true } });
  expect((await pageOf(learner, slug)).targetsOf('See other solutions')).toHaveLength(1);
  expect((await solutionsOf(learner, slug)).text).toContain('Each node counts its own adds');
});

it('a learner needs a pass for the solutions, even if the course asks for none', async () => {
  const { learner, cohort, slug } = await ownClass(homework);
  await database().cohort.update({ where: { id: cohort }, data: { closedUntilPass: false } });
  await database().ownKata.update({ where: { slug }, data: { showsSolutions: true } });
  const { text } = await solutionsOf(learner, slug);
  expect(text).toContain('Solutions open after a pass');
  expect(text).not.toContain('Each node counts its own adds');
});

it('practice moves on to a version with other rules, and a verdict keeps its own', async () => {
  const { learner, slug } = await ownClass(homework);
  const id = await judged(await pastAttempt(learner, { kata: slug, contract: 1 }), 5, zebraFailure);
  await start(learner, { kata: slug, mode: 'practice' });
  const { answered } = parseJudgedParts(zebraFolder()).description.rules;
  await addOwnVersion(
    database(),
    slug,
    zebraFolder({ rules: { prompt: answered! } }, { 'prompt.md': 'Count okapis.', 'mutants.json': '' }),
  );

  expect((await pageOf(learner, slug)).text).toMatch(/The task has changed.*Count okapis/);
  const submission = await readPage(SubmissionPage, learner, { params: { id } });
  expect(submission.text).toContain('Zebras agree. An answer is a promise');
  expect(submission.facts()['Kata version']).toBe('1');
  expect((await viewerTitle({ params: Promise.resolve({ id, name: 'all-counted' }) })).title).toMatch(/^A zebra broke/);
});

it('a withdrawn kata says so, and starts no attempt', async () => {
  const { learner, slug } = await ownClass(homework);
  await database().ownKata.update({ where: { slug }, data: { withdrawnAt: new Date() } });
  const page = await pageOf(learner, slug);
  expect(page.text).toContain('This kata has been withdrawn');
  expect(page.checked()).toEqual([]);
  expect(await start(learner, { kata: slug, mode: 'practice' })).toEqual(refusal('withdrawn'));
  expect(nextStepOf(await selectProgress(learner)).kata).not.toBe(slug);
});

it('an exam on a withdrawn kata closes nothing, and home does not lead to its start', async () => {
  const { learner, slug } = await ownClass();
  await withClock(examMinute(1), async () => {
    expect(await start(learner, { kata: examKata, mode: 'practice' })).toEqual(refusal('closed until'));
    expect((await readPage(HomePage, learner)).targets).toContain('/exam');
    await database().ownKata.update({ where: { slug }, data: { withdrawnAt: new Date() } });
    const home = await readPage(HomePage, learner);
    expect(home.text).toContain('has withdrawn its kata');
    expect(home.targets).not.toContain('/exam');
    expect(await start(learner, { kata: examKata, mode: 'practice' })).toMatchObject({ kind: 'started' });
  });
});

it('a learner takes their practice and its code to a version with other calls, and a timed attempt gets no such offer', async () => {
  const { learner, slug, ada } = await ownClass(homework);
  const offer = 'Continue on the newest version';
  const newContract = (output: string, prompt: string) =>
    addOwnVersion(database(), slug, zebraFolder({ outputs: { [output]: { arguments: {} } } }, { 'prompt.md': prompt }));
  const practise = () => start(learner, { kata: slug, mode: 'practice' });
  await ada.save(1, 'practice', 0, 'my tally');
  await withClock(examMinute(2), async () => {
    await addOwnVersion(database(), slug, zebraFolder());
    expect((await pageOf(learner, slug)).text).not.toContain(offer);
    await newContract('okapi', 'Count okapis.');
    expect((await pageOf(learner, slug)).each('button')).toContain(offer);

    expect(await practise()).toMatchObject({
      kind: 'started',
      attempt: { work: { sources: { typescript: 'my tally' } } },
    });
    expect(await practise()).toMatchObject({ kind: 'already-open' });
    const { text } = await pageOf(learner, slug);
    expect(text).toContain('Count okapis.');
    expect(text).not.toContain(offer);

    await start(learner, { kata: slug, mode: 'timed' });
    await newContract('gnu', 'Count gnus.');
    expect((await pageOf(learner, slug)).text).not.toMatch(/gnus|newest version/);
  });
});

it('a learner whose course drops the kata keeps their work and their saves, but gets no task', async () => {
  const { learner, slug, ada } = await ownClass(homework);
  const { attempt } = await ada.save(1, 'practice', 0, 'first');
  await database().assignment.updateMany({ where: { kata: slug }, data: { isSet: false } });
  expect(await ada.save(2, 'practice', 1, 'second')).toMatchObject({ status: 200, attempt });
  const { text } = await pageOf(learner, slug);
  expect(text).toContain('Your course no longer sets this kata');
  expect(text).not.toContain('Rangers');
  expect(await start(learner, { kata: slug, mode: 'timed' })).toEqual(refusal('no longer sets'));
  const history = await readPage(HistoryPage, learner, { href: `/?kata=${slug}` });
  expect(history.targetsOf('Zebra census, attempt 1')).toEqual([`/attempts/${attempt}`]);
});

it('the staff of a learner’s other cohort learn only that the work exists', async () => {
  const { learner, instructor, cohort, slug } = await ownClass(homework);
  const stranger = await someActor();
  const cohortId = await cohortOf(stranger);
  await database().membership.create({
    data: { cohortId, accountId: learner.id, role: 'learner', sharesSince: new Date() },
  });
  const attempt = await pastAttempt(learner, { kata: slug, contract: 1 });
  const id = await judged(attempt, 5, zebraFailure);
  const seenBy = async (reader: Actor) => [
    (await listSubmissions(asViewer(reader), { owner: learner.id, limit: 9 })).length,
    (await selectOptionalSubmission(asViewer(reader), id))?.id,
    (await selectDiscussion(reader, id))?.cohorts.map((one) => one.id),
  ];
  expect(await seenBy(stranger)).toEqual([0, undefined, undefined]);
  expect(await seenBy(instructor)).toEqual([1, id, [cohort]]);
  expect(await seenBy(learner)).toEqual([1, id, [cohort]]);

  const { html } = await readPage(AttemptPage, stranger, { params: { id: attempt.id } });
  expect(html).toContain('Work on a private incident or kata');
  expect(html).not.toMatch(secretWord);
  const note = { cohort, kata: slug, rule: 'answered' };
  expect(await selectNotedRule(instructor, note)).toMatchObject({ id: 'answered' });
  expect(await selectNotedRule(instructor, { ...note, cohort: cohortId })).toBeUndefined();
  expect(await selectNotedRule(learner, note)).toBeUndefined();
});
