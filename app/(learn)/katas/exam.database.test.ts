// @slow
import { afterEach, expect, it, vi } from 'vitest';
import ExamPage from '#app/exam/page.tsx';
import { readKataTexts } from '#content/kata-files/read-kata.ts';
import { withClock } from '#domain/clock.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { examKata, examMinute, storeExam, storeSitting } from '#server/testing/exam.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { failure, judged, pass, pastAttempt } from '#server/testing/stored-work.ts';
import { cohortOf, learnerIn } from '#server/work/review/testing/classroom.ts';
import HomePage from '../(home)/katas/page.tsx';
import type { WorkbenchProps } from './[slug]/_workbench/props/workbench-props.ts';
import WorkbenchPage from './[slug]/page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();
afterEach(() => void vi.unstubAllEnvs());

const sibling = 'payments-on-dynamodb';
const ended = { endedAt: examMinute(30), end: 'expired' } as const;
const ourError = { ...pass, kind: 'internal-error', id: 'lost' } as const;

async function setExam(terms: Parameters<typeof storeExam>[1] = {}) {
  const instructor = await someActor();
  const cohortId = await cohortOf(instructor);
  await storeExam(cohortId, terms);
  return { cohortId, instructor, learner: await learnerIn(cohortId) };
}

const homeAt = (minute: number, reader: Actor) => withClock(examMinute(minute), () => readPage(HomePage, reader));

const startAt = (minute: number, reader: Actor, href = '/exam') =>
  withClock(examMinute(minute), () => readPage(ExamPage, reader, { href }));

const redirectOf = (page: Promise<unknown>) =>
  page.then(
    () => null,
    ({ digest }: { digest: string }) => digest.split(';')[2]!,
  );

/** `sent` is all that the browser gets for a workbench, shown or not. It is undefined on any other page. */
async function kataAt(minute: number, reader: Actor, { slug = examKata, query = '' } = {}) {
  let sent: WorkbenchProps | undefined;
  const page: typeof WorkbenchPage = async (props) => {
    const rendered = await WorkbenchPage(props);
    sent = (rendered.props as { children?: { props: WorkbenchProps } }).children?.props;
    return rendered;
  };
  const read = await withClock(examMinute(minute), () =>
    readPage(page, reader, { params: { slug }, href: `/?${query}` }),
  );
  return { ...read, sent };
}

it('before an exam, a learner reads their own window, and that practice earns nothing', async () => {
  const { cohortId, learner } = await setExam();
  const window = { opens: '2026-03-01T14:00', closes: '2026-03-01T15:00' };
  await database().otherWindow.create({ data: { cohortId, assignment: examKata, accountId: learner.id, ...window } });
  await judged(await pastAttempt(learner, { kata: examKata }), 5, pass);
  const start = await kataAt(5, learner);
  for (const { text } of [await homeAt(5, learner), start]) {
    expect(text).toMatch(
      /Exam: 40 points, 30 minutes\. It opens [^.]*14:00[^.]*15:00[^.]*\. Practice earns no points\./,
    );
    expect(text).not.toMatch(/(Go to|Start) the exam/);
  }
  expect(start.checked()).toContain('practice');
  expect(start.text).toContain('This isn’t the exam, so it earns no points.');
  expect((await kataAt(5, learner, { slug: sibling })).sent?.conditions.turn?.atMs).toBe(examMinute(240).getTime());
});

it('an open exam comes before overdue homework and a running clock, and closes its family', async () => {
  const { cohortId, learner } = await setExam();
  await database().assignment.create({ data: { cohortId, kata: 'raft-election', due: '2026-02-01T09:00' } });
  const clock = { mode: 'timed', startedAt: examMinute(0), limitSeconds: 1200, deadlineAt: examMinute(20) } as const;
  await someAttempt(database(), learner.id, { kata: sibling, ...clock });
  const home = await homeAt(5, learner);
  expect(home.targetsOf('Go to the exam')).toEqual(['/exam']);
  expect(home.text).not.toMatch(/Next:|Continue/);
  expect(await redirectOf(kataAt(5, learner, { slug: sibling }))).toBe('/exam');
  expect(await redirectOf(kataAt(5, learner, { query: `exam=${cohortId}` }))).toBe('/exam');
  expect(await redirectOf(kataAt(5, learner, { slug: 'raft-election' }))).toBeNull();
});

it('an exam’s start page has one button, the learner’s real time and the languages that earn points', async () => {
  const { cohortId, learner } = await setExam({ roomCode: 'OTTER', partial: true });
  await database().cohort.update({ where: { id: cohortId }, data: { languages: ['javascript'] } });
  await database().membership.updateMany({ where: { accountId: learner.id }, data: { extraPercent: 50 } });
  await someAttempt(database(), learner.id, { kata: examKata });
  const start = await startAt(5, learner);
  expect(start.each('button').filter((words) => words.includes('Start'))).toEqual(['Start the exam']);
  expect(start.text).toMatch(/40 points Each stage earns a share.*45 minutes.*15 extra minutes.*11:15.*Room code/);
  expect(start.text).toContain('This attempt and its grade stay with');
  expect(start.text).not.toMatch(/OTTER|TypeScript/);
  expect((await startAt(62.5, learner)).text).toContain('12 minutes The full 45 minutes would run past the close.');
  expect((await startAt(74.5, learner)).text).toContain('Under a minute');
});

it('an exam on clocks from memory names its one stage, and promises no shares', async () => {
  const slug = 'logical-clocks';
  const { learner } = await setExam({ kata: slug, examFromMemory: true, partial: true });
  expect((await startAt(5, learner)).text).toMatch(/Only a pass earns points.*From memory.*Process/);
});

it('of two exams on one kata, the one that closes first comes first, and each has its start', async () => {
  const late = await setExam();
  const early = await setExam({ points: 25, due: '2026-03-01T10:45' });
  const learner = await learnerIn(late.cohortId, early.cohortId);
  expect((await startAt(5, learner)).text).toMatch(/25 points.*Start the exam.*40 points.*Start the exam/);
  await storeSitting(learner, late.cohortId);
  const running = await kataAt(5, learner);
  expect(running.sent?.grades.map(({ outOf }) => outOf)).toEqual([40]);
  expect(running.text).toContain('Contract');
});

it('an exam’s workbench carries only its own attempt, and leads nowhere else', async () => {
  const { cohortId, learner } = await setExam();
  const earlier = await judged(await pastAttempt(learner, { kata: examKata }), 7, pass);
  const sitting = await storeSitting(learner, cohortId, { deadlineAt: examMinute(20) });
  const own = await judged(sitting, 2, failure);
  const { text, targets, sent } = await kataAt(5, learner, { query: `submission=${earlier}` });
  expect(text).toMatch(/15:00 ?left of 20:00.*Finish the exam.*Exam: 40 points/);
  expect(text).not.toMatch(/Give up|Ask for|Concepts|End attempt/);
  // The layout takes the logo's link away.
  expect(targets.filter((target) => !target.startsWith(`/katas/${examKata}#`))).toEqual(['/']);
  expect(sent).toMatchObject({ attempts: [{ id: sitting.id }], submissions: [{ id: own }], onward: null });
  expect(sent?.work.sources.typescript).toBe('// Minute 2');
  await expect(kataAt(5, learner, { slug: sibling })).rejects.toHaveProperty(
    'digest',
    expect.stringContaining(`/katas/${examKata};`),
  );
});

it('an exam without hints sends none, and takes none from other learners', async () => {
  const { cohortId, learner, instructor } = await setExam();
  await storeSitting(learner, cohortId, { hintsOff: true });
  const hintsFor = async (reader: Actor) => (await kataAt(5, reader)).sent?.texts.typescript?.rendered?.hints.length;
  // Only then are a kata's texts cached.
  vi.stubEnv('NODE_ENV', 'production');
  expect(await hintsFor(learner)).toBe(0);
  expect(await hintsFor(instructor)).toBe((await readKataTexts(examKata)).hints.length);
});

it('a pass in an exam earns the points without an argument, and the deadline brings no overtime', async () => {
  const slug = 'idempotent-payments';
  const { cohortId, learner } = await setExam({ kata: slug });
  await judged(await storeSitting(learner, cohortId, { kata: slug }), 2, pass);
  expect((await kataAt(5, learner, { slug })).text).toMatch(
    /You have earned the exam’s points\..*The points need no argument/,
  );
  const { text } = await kataAt(31, learner, { slug });
  expect(text).toContain('Time is up.');
  expect(text).not.toMatch(/overtime|Start again/);
});

it.each([
  ['40 of 40 points', pass, {}],
  ['0 of 40 points', failure, {}],
  ['being judged', pass, { state: 'queued', verdict: undefined }],
  ['no result yet', ourError, {}],
] as const)('after an exam, home and the kata’s page say “%s”', async (result, verdict, over) => {
  const { cohortId, learner } = await setExam();
  await judged(await storeSitting(learner, cohortId, ended), 30, verdict, over);
  const start = await kataAt(31, learner);
  for (const { text } of [await homeAt(31, learner), start]) {
    expect(text).toContain(`Exam: ${result}.`);
    expect(text).not.toMatch(/(Go to|Start) the exam|overtime/);
  }
  expect(start.text).toContain('Start practice (no points)');
});

it('home says that an exam was missed, and urges no work on it', async () => {
  const { learner } = await setExam();
  const { text, targets } = await homeAt(60, learner);
  expect(text).toContain('Exam: missed.');
  expect(text).not.toMatch(/Go to the exam|Late|overdue/);
  expect(targets.filter((target) => target.startsWith(`/katas/${examKata}?start`))).toEqual([]);
});

it('a resit says that it replaces the grade, and claims no points of the first sitting', async () => {
  const { cohortId, learner } = await setExam();
  await judged(await storeSitting(learner, cohortId, ended), 5, pass);
  const window = { opens: '2026-03-01T12:00', closes: '2026-03-01T13:00', sitting: 2 };
  await database().otherWindow.create({ data: { cohortId, assignment: examKata, accountId: learner.id, ...window } });
  expect((await homeAt(90, learner)).text).toMatch(/Exam resit: 40 points.*So far you have 40 of 40 points/);
  expect((await startAt(120, learner)).text).toContain('replaces your earlier one, even if it is lower');
  await storeSitting(learner, cohortId, { sitting: 2, startedAt: examMinute(120), deadlineAt: examMinute(150) });
  const { text } = await kataAt(121, learner);
  expect(text).toContain('Exam resit: 40 points.');
  expect(text).not.toContain('You have earned');
});

it('only a manager gets a trial, which leads back to the course before, during and after it', async () => {
  const { cohortId, instructor, learner } = await setExam();
  const query = `trial=${cohortId}`;
  const address = `/exam?${query}&assignment=${examKata}`;
  for (const other of [learner, await someActor()]) {
    expect((await kataAt(-60, other, { query })).text).not.toContain('Start the exam');
    expect(await redirectOf(startAt(-60, other, address))).toBe('/');
  }
  for (const asked of [query, `exam=${cohortId}&assignment=${examKata}`])
    expect(await redirectOf(kataAt(-60, instructor, { query: asked }))).toBe(address);
  await judged(await pastAttempt(instructor, { kata: examKata }), 7, pass);
  const before = await startAt(-60, instructor, address);
  expect(before.text).toMatch(/trial, without a grade.*30 minutes.*Start the exam/);
  const { id } = await storeSitting(instructor, cohortId, { sitting: null, sessionId: null });
  const during = await kataAt(5, instructor);
  expect(during.text).toMatch(/Exam “.*”: 40 points.*trial, without a grade/);
  expect(during.sent?.submissions).toEqual([]);
  await database().attempt.update({ where: { id }, data: ended });
  for (const page of [before, during, await kataAt(31, instructor)])
    expect(page.targetsOf('Back to the course')).toEqual([`/cohorts/${cohortId}/course`]);
});

it('a final on the midterm’s kata has its own title, starts from the starter and hides the midterm’s code', async () => {
  const { cohortId, learner } = await setExam({ title: 'Midterm' });
  await storeExam(cohortId, {
    number: 2,
    title: 'Final',
    points: 60,
    opens: '2026-03-01T12:00',
    due: '2026-03-01T13:00',
  });
  const midterm = await judged(await storeSitting(learner, cohortId, ended), 7, pass);
  expect((await kataAt(31, learner)).text).toMatch(/Your exam “.Midterm.” is over.*Exam “.Midterm.”: 40 of 40 points/);
  expect((await kataAt(31, learner)).sent?.grades).toHaveLength(1);
  expect(await redirectOf(kataAt(120, learner, { slug: 'raft-election' }))).toBe('/exam');
  const final = { assignment: `${examKata}--2`, startedAt: examMinute(120), deadlineAt: examMinute(150) };
  await storeSitting(learner, cohortId, final);
  const { text, sent } = await kataAt(121, learner, { query: `submission=${midterm}` });
  expect(text).toMatch(/Exam “.Final.”: 60 points/);
  expect(sent).toMatchObject({ submissions: [], shown: null, grades: [{ title: 'Final', points: 0 }] });
  expect(JSON.stringify(sent?.work)).not.toContain('Minute 7');
});
