/** Non-interference: if only an unnamed exam's kata changes, nothing that a learner gets may change. @slow */
import { expect, it, vi } from 'vitest';
import SettingsPage from '#app/(account)/settings/page.tsx';
import { loadHome } from '#app/(learn)/(home)/_home/state/load-home.ts';
import HomePage from '#app/(learn)/(home)/katas/page.tsx';
import AttemptsPage from '#app/(learn)/attempts/page.tsx';
import KataPage from '#app/(learn)/katas/[slug]/page.tsx';
import PassedPage from '#app/(learn)/katas/[slug]/passed/page.tsx';
import LearnPage from '#app/(learn)/learn/page.tsx';
import SharedPage from '#app/(learn)/shared/[cohort]/page.tsx';
import StandingPage from '#app/(learn)/standing/page.tsx';
import { withClock } from '#domain/clock.ts';
import { keepFinalGrades } from '#domain/grade/final-grades.ts';
import { database } from '#server/database.ts';
import { clientOf } from '#server/entrances/api/testing/client.ts';
import { asViewer } from '#server/readers.ts';
import { ownLists } from '#server/summaries/own-data/download.ts';
import { sessionFor, someActor, withServerDatabase } from '#server/testing/database.ts';
import { examKata, examMinute, storeExam } from '#server/testing/exam.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { judged, pass, pastAttempt } from '#server/testing/stored-work.ts';
import { answerDue } from '#server/work/exam/due.ts';
import { listOffers } from '#server/work/exam/offer.ts';
import { startExam } from '#server/work/exam/start-exam.ts';
import { cohortOf, learnerIn } from '#server/work/review/testing/classroom.ts';
import ExamPage from './page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const clocks = 'logical-clocks';
const terms = { title: 'Midterm', partial: true, examFromMemory: true, roomCode: 'OTTER' };
/** They differ in family, stages and languages, and only the second is required and set as homework too. */
const worlds = [
  { id: examKata, kata: examKata, number: 1 },
  { id: `${clocks}--2`, kata: clocks, number: 2 },
];

async function someLearner() {
  const cohortId = await cohortOf(await someActor());
  const learner = await learnerIn(cohortId);
  const own = { cohortId, accountId: learner.id };
  await database().membership.updateMany({ where: own, data: { gradesStaySince: examMinute(-999) } });
  await judged(await pastAttempt(learner, { kata: clocks }), 5, pass);
  const about = { ...own, assignment: examKata };
  await database().otherWindow.create({ data: { ...about, opens: '2026-03-01T10:00', closes: '2026-03-01T11:00' } });
  const adjustment = { points: 5, reason: 'Ill', fraction: 0, createdAt: examMinute(-99) };
  await database().adjustment.create({ data: { ...about, ...adjustment } });

  /** The same learner meets each world in turn, so no ids differ. */
  async function inEachWorld<Answers>(ask: () => Promise<Answers>): Promise<Answers[]> {
    const all = [];
    for (const { id, ...exam } of worlds) {
      await database().assignment.deleteMany({ where: { cohortId, title: terms.title } });
      await storeExam(cohortId, { ...terms, ...exam });
      await database().otherWindow.updateMany({ where: own, data: { assignment: id } });
      await database().adjustment.updateMany({ where: own, data: { assignment: id } });
      all.push(await ask());
    }
    return all;
  }

  /** The markup and the props of a page, or else where it leads. */
  async function read(page: (props: never) => Promise<unknown> | unknown, params = {}) {
    let props = '';
    const noting = async (given: never) => {
      const element = await page(given);
      props = JSON.stringify(element, (key, value: unknown) => (key === 'type' || key[0] === '_' ? undefined : value));
      return element as never;
    };
    return readPage(noting, learner, { params }).then(
      ({ html }) => html + props,
      (error: { digest?: string }) => error.digest ?? Promise.reject(error),
    );
  }

  async function download() {
    const lists = ['cohorts', 'adjustments', 'excusedLateness', 'examWindows', 'homeworkDates', 'exams'];
    return Promise.all(lists.map(async (name) => ownLists[name]!(asViewer(learner))));
  }
  return { cohortId, learner, inEachWorld, read, download };
}

it.each([
  ['before its window', -30],
  ['while it is due', 5],
  ['once they have missed it', 90],
])('a learner cannot tell an exam’s kata %s', async (_when, minute) => {
  const { cohortId, learner, inEachWorld, read, download } = await someLearner();
  const api = await clientOf(learner, 'practise');
  const ask = async (path: string) => (await api.ask(path)).body;
  const [one, other] = await inEachWorld(() =>
    withClock(examMinute(minute), async () => ({
      home: [await read(HomePage), await loadHome(learner)],
      start: [await read(ExamPage), await listOffers(learner)],
      katas: [await read(KataPage, { slug: clocks }), await read(KataPage, { slug: examKata })],
      solutions: await read(PassedPage, { slug: examKata }),
      others: [await read(AttemptsPage), await read(LearnPage), await read(StandingPage)],
      shared: await read(SharedPage, { cohort: cohortId }),
      due: await (await answerDue(sessionFor(learner))).text(),
      refusal: await startExam(learner, { cohort: cohortId, title: terms.title, language: 'python' }),
      api: [await ask('/katas'), await ask('/submissions'), await ask(`/submissions?kata=${clocks}`)],
      download: await download(),
    })),
  );
  expect(other).toEqual(one);
  expect(one!.home[0]).toContain(terms.title);
});

it('a learner’s final grades do not tell the kata of an exam that they missed', async () => {
  const { cohortId, inEachWorld, read, download } = await someLearner();
  await database().cohort.update({ where: { id: cohortId }, data: { archivedAt: examMinute(90) } });
  const [one, other] = await inEachWorld(() =>
    withClock(examMinute(90), async () => {
      await database().$transaction((transaction) => keepFinalGrades(transaction, cohortId, examMinute(90)));
      return [await read(SettingsPage), await download()];
    }),
  );
  expect(other).toEqual(one);
  expect(one![0]).toContain(terms.title);
});
