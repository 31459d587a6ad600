// @slow
/** What a learner gets of their cohort's own kata before it opens, and between their exam's end and everybody's. */
import { expect, it, vi } from 'vitest';
import SettingsPage from '#app/(account)/settings/page.tsx';
import ExamPage from '#app/exam/page.tsx';
import { readExample } from '#content/kata-files/read-kata.ts';
import { withClock } from '#domain/clock.ts';
import { secretWord, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { listOpenKatas } from '#server/cohorts/kata/select-katas.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { exportOwnData } from '#server/summaries/own-data/download.ts';
import { sessionFor, someActor, withServerDatabase } from '#server/testing/database.ts';
import { examMinute, storeExam } from '#server/testing/exam.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { judged } from '#server/testing/stored-work.ts';
import { attemptNow } from '#server/work/attempt/events.ts';
import { start } from '#server/work/attempt/requests.ts';
import { answerDraftSave, answerDraftText } from '#server/work/draft/requests.ts';
import { browserOf, dueExam, refusal } from '#server/work/exam/testing/candidate.ts';
import { homework, ownClass, title, zebraFailure } from '#server/work/exam/testing/own-class.ts';
import { answerInspection } from '#server/work/inspection/request.ts';
import { startClock } from '#server/work/level/testing/player.ts';
import { learnerIn } from '#server/work/review/testing/classroom.ts';
import { jobEvents } from '#server/work/submission/events.ts';
import { answerSubmissionList, answerSubmit } from '#server/work/submission/requests.ts';
import { loadHome } from '../(home)/_home/state/load-home.ts';
import HomePage from '../(home)/katas/page.tsx';
import AttemptPage from '../attempts/[id]/page.tsx';
import HistoryPage, { generateMetadata as historyTitle } from '../attempts/page.tsx';
import SharedPage from '../shared/[cohort]/page.tsx';
import StandingPage from '../standing/page.tsx';
import SubmissionPage from '../submissions/[id]/page.tsx';
import KataPage, { generateMetadata as kataTitle } from './[slug]/page.tsx';
import PassedPage, { generateMetadata as passedTitle } from './[slug]/passed/page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

/** The markup and the props of a page, or else where it leads. */
async function read(page: (props: never) => unknown, reader: Actor, params = {}, href = '/'): Promise<string> {
  let props = '';
  const noting = async (given: never) => {
    const made = await page(given);
    props = JSON.stringify(made, (key, value: unknown) => (key === 'type' || key[0] === '_' ? undefined : value));
    // A page's metadata is no element.
    return (Object.hasOwn(made as object, 'props') ? made : null) as never;
  };
  return readPage(noting, reader, { params, href }).then(
    ({ html }) => html + props,
    (error: { digest?: string }) => error.digest ?? Promise.reject(error),
  );
}

const headers = { 'sec-fetch-site': 'same-origin', 'content-type': 'application/json' };
const posting = (body: object) =>
  new Request('http://127.0.0.1/', { method: 'POST', headers, body: JSON.stringify(body) });
const said = async (answer: Promise<Response>) => `${(await answer).status} ${await (await answer).text()}`;

async function download(learner: Actor): Promise<string> {
  const data = await exportOwnData(learner);
  return data.kind === 'file' ? new Response(data.body).text() : data.message;
}

/** Everything that takes a kata's slug. */
async function askAbout(learner: Actor, slug: string): Promise<unknown[]> {
  const session = sessionFor(learner);
  const code = { kata: slug, language: 'go', source: 'code', base: 0, tab: learner.id };
  return [
    await read(KataPage, learner, { slug }),
    await read(kataTitle, learner, { slug }),
    await read(PassedPage, learner, { slug }, '/?solutions=show'),
    await read(passedTitle, learner, { slug }),
    await read(HistoryPage, learner, {}, `/?kata=${slug}`),
    await read(historyTitle, learner, {}, `/?kata=${slug}`),
    await start(learner, { kata: slug, mode: 'timed' }),
    await said(answerSubmit(session, 'submission', posting(code))),
    await said(answerSubmit(session, 'run', posting(code))),
    await said(answerInspection(session, posting(code))),
    await said(answerDraftSave(session, { attempt: 'practice' }, posting(code))),
    await said(answerSubmissionList(session, slug)),
  ];
}

it.each([
  ['before its homework opens', { ...homework, title: 'Zebra census' }, -30],
  ['before its exam’s window', {}, -30],
  ['until they start its exam', {}, 5],
])('a learner finds no trace of an own kata %s', async (_when, terms, minute) => {
  const { learner, cohort, slug } = await ownClass(terms, zebraFolder({}, { 'starter.ts': '// Mend the zebra.' }));
  const own = { cohortId: cohort, accountId: learner.id, assignment: slug };
  await database().excuse.create({ data: { ...own, excusedAt: examMinute(-99) } });
  await withClock(examMinute(minute), async () => {
    expect(await askAbout(learner, slug)).toEqual(await askAbout(learner, 'own-000000000000'));
    const home = await read(HomePage, learner);
    expect(home).toContain('title' in terms ? 'Upcoming homework 1' : title);
    const all = JSON.stringify([
      [home, await loadHome(learner), await listOpenKatas(learner), await download(learner)],
      [await read(ExamPage, learner), await read(HistoryPage, learner), await read(StandingPage, learner)],
      [await read(SharedPage, learner, { cohort }), await read(SettingsPage, learner)],
    ]);
    expect(all).not.toMatch(secretWord);
    expect(all).not.toContain(slug);
  });
});

it('home shows the dates and points of homework that has yet to open, and then its kata', async () => {
  const { learner, slug } = await ownClass(homework);
  const homeAt = (minute: number) => withClock(examMinute(minute), () => readPage(HomePage, learner));
  expect((await homeAt(-30)).text).toMatch(/Upcoming homework 1 Opens .*10:00.* due .* 40 points Later/);
  const { text, targets } = await homeAt(0);
  expect(text).toContain('Next: Zebra census');
  expect(targets).toContain(`/katas/${slug}`);
});

it('homework that follows an exam stays secret from a learner who may still start the exam', async () => {
  const { learner, cohort, slug } = await ownClass();
  const followUp = { ...homework, number: 2, kata: slug, title: 'Zebra census', opens: '2026-03-01T11:30' };
  await storeExam(cohort, followUp);
  const own = { cohortId: cohort, accountId: learner.id };
  const window = { opens: '2026-03-01T12:00', closes: '2026-03-01T13:00' };
  await database().otherWindow.create({ data: { ...own, assignment: slug, ...window } });
  await database().excuse.create({ data: { ...own, assignment: `${slug}--2`, excusedAt: examMinute(0) } });
  const other = await learnerIn(cohort);
  const seenAt = (minute: number, reader: Actor) =>
    withClock(examMinute(minute), async () => JSON.stringify([await loadHome(reader), await download(reader)]));
  for (const minute of [100, 130]) expect(await seenAt(minute, learner)).not.toMatch(/zebra|own-/i);
  expect(await seenAt(100, other)).toMatch(secretWord);
  expect(await seenAt(180, learner)).toMatch(secretWord);
  const { course } = await withClock(examMinute(100), () => loadHome(learner));
  expect(course.turn?.atMs).toBe(examMinute(120).getTime());
});

/** The learner finishes at minute 10, with a failed submission. The exam is from before releases, so its dates decide. */
async function finished() {
  const some = await ownClass({ beforeReleases: true });
  const { id } = await some.ada.sit(1);
  await some.ada.save(2, id, 0, '// stripes');
  const attempt = await database().attempt.findUniqueOrThrow({ where: { id } });
  const submission = await judged(attempt, 3, zebraFailure, { source: Buffer.from('// stripes') });
  expect(JSON.stringify(await some.ada.finish(10, id))).not.toContain('stripes');
  const isClosedAt = async (minute: number) =>
    (await withClock(examMinute(minute), () => read(KataPage, some.learner, { slug: some.slug }))).includes(
      'data-closed',
    );
  return { ...some, id, submission, isClosedAt };
}

it('a learner who has finished keeps their points, and nothing else of the kata, until the window closes', async () => {
  const { learner, slug, cohort, id, submission, ada, isClosedAt } = await finished();
  const session = sessionFor(learner);
  const adjusted = { points: 0, fraction: 0, reason: 'You miscounted the stripes.', createdAt: examMinute(10) };
  await database().adjustment.create({
    data: { cohortId: cohort, accountId: learner.id, assignment: slug, ...adjusted },
  });
  await withClock(examMinute(11), async () => {
    const { text } = await readPage(KataPage, learner, { params: { slug } });
    expect(text).toMatch(/Your exam is submitted.*when the exam is over for everyone.*0 of 40 points/);
    const file = await download(learner);
    expect(JSON.parse(file)).toMatchObject({ withheld: [expect.any(String)], drafts: [], attempts: [{ id }] });
    const all = JSON.stringify([
      [await askAbout(learner, slug), await read(HomePage, learner), await loadHome(learner), file],
      [await read(AttemptPage, learner, { id }), await read(SubmissionPage, learner, { id: submission })],
      [await read(SharedPage, learner, { cohort }), await said(answerDraftText(session, id, posting({})))],
      await said(jobEvents(session, 'submission', submission, posting({}))),
    ]);
    expect(all).not.toMatch(/stripes|ranger|zebra(:| broke|s agree)|Go to the exam|;\/exam;/i);
    // Its desk must hear of the end, and its note of a reopening.
    expect(await (await attemptNow(session, id)).json()).toMatchObject({ state: { kind: 'ended' } });
  });
  expect(await database().attempt.count({ where: { kata: slug } })).toBe(1);
  expect(await ada.submit(12, undefined)).toMatchObject(refusal('closed until the exam is over for everyone'));
  expect([await isClosedAt(59), await isClosedAt(60)]).toEqual([true, false]);
  const after = await withClock(examMinute(60), () =>
    readPage(SubmissionPage, learner, { params: { id: submission } }),
  );
  expect(after.text).toContain('stripes');
  expect(await withClock(examMinute(60), () => download(learner))).toContain(adjusted.reason);
});

it('the kata stays closed for others’ extra time, windows and sittings, even after leaving the cohort', async () => {
  const { learner, slug, cohort, isClosedAt } = await finished();
  const other = await learnerIn(cohort);
  const theirs = { cohortId: cohort, accountId: other.id };
  await database().membership.updateMany({ where: theirs, data: { extraMinutes: 15 } });
  expect([await isClosedAt(74), await isClosedAt(75)]).toEqual([true, false]);

  const window = { opens: '2026-03-01T12:00', closes: '2026-03-01T13:00' };
  await database().otherWindow.create({ data: { ...theirs, assignment: slug, ...window } });
  expect([await isClosedAt(100), await isClosedAt(195)]).toEqual([true, false]);

  await database().membership.updateMany({ where: { accountId: learner.id }, data: { leftAt: examMinute(20) } });
  const { id } = await browserOf(other, cohort, slug, title).sit(170);
  const pageAt = (minute: number) => withClock(examMinute(minute), () => read(KataPage, learner, { slug }));
  expect(await pageAt(200)).toContain('Your exam is submitted');
  await database().attempt.update({ where: { id }, data: { endedAt: examMinute(200), end: 'expired' } });
  expect(await pageAt(201)).toContain('Your course no longer sets this kata');
});

it('an exam takes the work that arrived in time, although its end has closed the kata since', async () => {
  const { ada } = await ownClass();
  const { id, deadlineAt } = await ada.sit(0);
  await database().attempt.update({ where: { id }, data: { endedAt: deadlineAt, end: 'expired' } });
  expect(await ada.save(29, id, 0, 'last words')).toMatchObject({ status: 200 });
  expect(await ada.submit(29, id, 'other words')).toMatchObject({ status: 202, attempt: id });
});

const register = 'quorum-register';
const example = (await readExample(register))!;
/** Its title, a caption, the player's own words, and the name under which it gets the diagram. */
const exampleWords = /outlives|Node 0 crashes for good|One possible execution|drawings/;

/** An own kata that shows the register's execution. */
async function withExecution(terms: Parameters<typeof ownClass>[0], shown = example) {
  const some = await ownClass(terms);
  await database().kataVersion.updateMany({ where: { kata: some.slug }, data: { opening: JSON.stringify(shown) } });
  return some;
}

/** Every address that could bring an opening. */
const openingsAt = (minute: number, reader: Actor, slug: string, examAddress = '/'): Promise<string> =>
  withClock(examMinute(minute), async () =>
    [
      await read(KataPage, reader, { slug }),
      await read(KataPage, reader, { slug }, '/?about&start=practice'),
      await read(ExamPage, reader, {}, examAddress),
    ].join(),
  );

it('an own kata’s opening has an execution only if its check stored one, and shows its words safely', async () => {
  const plain = await ownClass(homework);
  expect(await openingsAt(5, plain.learner, plain.slug)).not.toContain('One possible execution');
  const { learner, slug } = await withExecution(homework, { ...example, caption: '<img src=x> \u202eoutlives `put`' });
  const { html, text } = await withClock(examMinute(5), () => readPage(KataPage, learner, { params: { slug } }));
  expect(text).toMatch(/same stripes.*<img src=x> ⟨U\+202E⟩outlives.*One possible execution.*crashes for good/);
  expect(html).not.toContain('<img src=x');
});

it.each([true, false])('an own kata’s execution waits until its exam is over (named: %s)', async (examNamed) => {
  const { learner, slug, ada } = await withExecution({ examNamed, beforeReleases: true });
  // Learners may practise a named kata until its exam opens.
  expect(exampleWords.test(await openingsAt(-30, learner, slug))).toBe(examNamed);
  expect(await openingsAt(1, learner, slug)).not.toMatch(exampleWords);
  const { id } = await ada.sit(1);
  // The browser of a sitting is the one that `readPage` signs in.
  await database().attempt.update({ where: { id }, data: { sessionId: sessionFor(learner)!.id } });
  const sitting = await openingsAt(2, learner, slug);
  expect(sitting).toContain('Rangers count zebras');
  expect(sitting).not.toMatch(exampleWords);
  await database().attempt.update({ where: { id }, data: { endedAt: examMinute(10), end: 'handed_in' } });
  expect(await openingsAt(11, learner, slug)).not.toMatch(exampleWords);
  expect(await openingsAt(61, learner, slug)).toMatch(exampleWords);
});

it('an instructor’s trial has no execution, on its start page or its workbench', async () => {
  const { instructor, cohort, slug } = await withExecution({ examNamed: true });
  const address = `/?trial=${cohort}&assignment=${slug}`;
  const before = await withClock(examMinute(1), () => read(ExamPage, instructor, {}, address));
  expect(before).toContain('Zebra census');
  expect(before).not.toMatch(exampleWords);
  const { id } = await startClock(instructor, slug, 'timed');
  const trial = { examCohortId: cohort, assignment: slug, contract: 1 };
  await database().attempt.update({ where: { id }, data: trial });
  const during = await openingsAt(2, instructor, slug, address);
  expect(during).toContain('Rangers count zebras');
  expect(during).not.toMatch(exampleWords);
});

it('a folder of ours shows no execution while an exam on another kata is due or running, or from memory', async () => {
  const { actor, ada } = await dueExam({ title });
  expect(await openingsAt(-30, actor, register)).toMatch(exampleWords);
  expect(await openingsAt(1, actor, register)).not.toMatch(exampleWords);
  const { id } = await ada.sit(1);
  await database().attempt.update({ where: { id }, data: { sessionId: sessionFor(actor)!.id } });
  expect(await openingsAt(2, actor, register)).not.toMatch(exampleWords);

  const learner = await someActor();
  const attempt = await startClock(learner, register, 'from_memory');
  expect(await openingsAt(1, learner, register)).not.toMatch(exampleWords);
  // An attempt whose time is up opens on the start page.
  await database().attempt.update({ where: { id: attempt.id }, data: { deadlineAt: examMinute(0) } });
  expect(await openingsAt(5, learner, register)).not.toMatch(exampleWords);
});
