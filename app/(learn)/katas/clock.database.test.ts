/** A slow page costs a learner no time. The exam lasts 30 minutes, and closes at minute 60. */
import { expect, it, vi } from 'vitest';
import { findKata } from '#content/catalogue.ts';
import { withClock } from '#domain/clock.ts';
import { addMinutes } from '#domain/work/attempt/clock.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { giveTime } from '#server/summaries/room/more-time.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { examKata, examMinute, inBrowser } from '#server/testing/exam.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { noteHint, start } from '#server/work/attempt/requests.ts';
import { saveDraft } from '#server/work/draft/save.ts';
import { startExam } from '#server/work/exam/start-exam.ts';
import { dueExam } from '#server/work/exam/testing/candidate.ts';
import { submitJob } from '#server/work/submission/submit.ts';
import WorkbenchPage from './[slug]/page.tsx';
import AnalysisPage from './outage-postmortem/[incident]/page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const openAt = (minute: number, learner: Actor, slug = examKata) =>
  withClock(examMinute(minute), () => readPage(WorkbenchPage, learner, { params: { slug } }));
const attemptOf = ({ id }: Actor) => database().attempt.findFirstOrThrow({ where: { accountId: id } });
const times = (from: number, to: number) => ({ startedAt: examMinute(from), deadlineAt: examMinute(to) });

async function pressStart(minute: number, place = {}): Promise<Actor> {
  const { cohort, actor } = await dueExam({ examHints: true }, place);
  await withClock(examMinute(minute), async () =>
    startExam(await inBrowser(actor), { cohort, title: findKata(examKata)!.title }),
  );
  return inBrowser(actor);
}

it.each([
  ['in full', 0, {}, 32],
  ['with extra time', 0, { extraPercent: 50 }, 47],
  ['until the close', 29, {}, 60],
  ['until the close, for a latecomer', 50, {}, 60],
])('an exam’s clock runs from its first page %s, and no reload restarts it', async (_how, pressed, place, deadline) => {
  const ada = await pressStart(pressed, place);
  const pages = await Promise.all([openAt(pressed + 2, ada), openAt(pressed + 2, ada)]);
  for (const { text } of pages) expect(text).toContain(`${deadline - pressed - 2}:00`);
  await openAt(pressed + 5, ada);
  expect(await attemptOf(ada)).toMatchObject({
    ...times(pressed + 2, deadline),
    standardDeadlineAt: examMinute(deadline),
  });
});

it('minutes that were granted while the page loaded still run past the close', async () => {
  const ada = await pressStart(29);
  const { id } = await attemptOf(ada);
  await addMinutes(database(), Prisma.sql`select ${id}::uuid as id`, {
    minutes: 10,
    at: examMinute(30),
    by: ada.id,
    cohort: undefined,
    key: id,
  });
  await openAt(31, ada);
  expect(await attemptOf(ada)).toMatchObject(times(31, 70));
});

it.each(['timed', 'from-memory'])('a %s attempt’s clock runs from its first page', async (mode) => {
  const ada = await someActor();
  await withClock(examMinute(0), () => start(ada, { kata: 'logical-clocks', mode }));
  await openAt(2, ada, 'logical-clocks');
  expect(await attemptOf(ada)).toMatchObject({ ...times(2, 22), standardDeadlineAt: null });
});

it('an analysis’s clock runs from its first page', async () => {
  const ada = await someActor();
  const kata = 'outage-postmortem';
  const incident = 'github-2018-10-21';
  await withClock(examMinute(0), () => start(ada, { kata, incident, mode: 'timed' }));
  await withClock(examMinute(2), () => readPage(AnalysisPage, ada, { params: { incident } }));
  expect(await attemptOf(ada)).toMatchObject(times(2, 2 + findKata(kata)!.limitMinutes));
});

const code = { kata: examKata, language: 'typescript', source: 'code' };

it.each<[string, (learner: Actor, attempt: string) => Promise<unknown>]>([
  ['saves', (learner, attempt) => saveDraft(learner, { attempt }, { ...code, tab: attempt, base: 0 })],
  ['runs', (learner) => submitJob('run', learner, code)],
  ['submits', (learner) => submitJob('submission', learner, code)],
  ['opens a hint', (learner, attempt) => noteHint(learner, { attempt, hint: 1 })],
])('a learner who %s before loading the page gains no time', async (_what, work) => {
  const ada = await pressStart(0);
  await withClock(examMinute(1), async () => work(ada, (await attemptOf(ada)).id));
  await openAt(25, ada);
  expect(await attemptOf(ada)).toMatchObject(times(0, 30));
});

it('a page that first loads after the deadline revives no attempt', async () => {
  const ada = await pressStart(0);
  await openAt(31, ada);
  expect(await attemptOf(ada)).toMatchObject(times(0, 30));
});

it('a reopened exam keeps its new deadline, even if its first page comes only then', async () => {
  const ada = await pressStart(0);
  const { id, examCohortId: cohort } = await attemptOf(ada);
  const operator = { ...(await someActor()), operator: true };
  await withClock(examMinute(35), () =>
    giveTime(operator, { cohort, assignment: examKata, ended: [id], minutes: 10, key: id }),
  );
  await openAt(36, ada);
  expect(await attemptOf(ada)).toMatchObject(times(0, 45));
});
