import { beforeAll, expect, test, vi } from 'vitest';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { adjustAs } from '#server/summaries/adjustment/testing/adjusting.ts';
import { someTerm } from '#server/summaries/gradebook/testing/term.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { examKata as kata, examMinute, storeExam, storeSitting } from '#server/testing/exam.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { failure, judged, pass, pastAttempt } from '#server/testing/stored-work.ts';
import MarkingPage from './page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

let term: Awaited<ReturnType<typeof someTerm>>;
let ada: Actor;
let ben: Actor;
let cleo: Actor;
let dev: Actor;

const sat = (learner: Actor) => storeSitting(learner, term.cohortId, { endedAt: examMinute(30), end: 'expired' });
const read = (learner: Actor, reader = term.instructor) =>
  readPage(MarkingPage, reader, { params: { id: term.cohortId, assignment: kata, account: learner.id } });

beforeAll(async () => {
  term = await someTerm();
  await storeExam(term.cohortId);
  cleo = await term.member('Cleo');
  ada = await term.member('Ada');
  ben = await term.member('ben', { sharesSince: null, leftAt: examMinute(70) });
  dev = await term.member('Dev');

  const adas = await sat(ada);
  await judged(adas, 10, pass);
  await judged(adas, 20, failure);
  await judged(await pastAttempt(ada, { kata, startedAt: examMinute(90) }), 3, pass);
  await judged(await sat(ben), 25, failure);
  await judged(await sat(cleo), 30, pass, { state: 'queued', verdict: undefined });
  const late = { revision: 1, tab: dev.id, source: Buffer.from('late'), savedAt: examMinute(32) };
  await database().draft.create({ data: { attemptId: (await sat(dev)).id, ...late } });
});

test('an instructor sees the exam’s last code, and which submission earned the points', async () => {
  const { text } = await read(ada);
  expect(text).toContain('Points 40 of 40');
  expect(text).toContain('// Minute 20');
  expect(text).toContain('An earlier submission earned the 40 points.');
});

test('marking goes by name, and includes a learner who shared nothing and has left', async () => {
  const { text } = await read(ben);
  expect(text).toMatch(/2 of 4 ?Ada K ?Cleo J/);
  expect(text).toContain('// Minute 25');
});

test('the marking page shows adjusted points with their reason', async () => {
  await adjustAs(term.instructor, term.cohortId, [ben], {
    assignment: kata,
    points: '32',
    reason: 'Only KEEPTTL is missing.',
  });
  const { text } = await read(ben);
  expect(text).toContain('Points 32 of 40');
  expect(text).toContain('Adjusted from 0: Only KEEPTTL is missing.');
});

test('the marking page says that a verdict is still waiting', async () => {
  expect((await read(cleo)).text).toMatch(/Points so far 0 of 40 ?being judged/);
});

test('an instructor learns of a draft that arrived too late', async () => {
  const { text } = await read(dev);
  expect(text).toContain('A later draft arrived after the deadline');
  expect(text).toContain('No code has been submitted');
});

test('an absentee’s exam leads to their own page, and another cohort’s instructor finds nothing', async () => {
  await expect(read(await term.member('Eve'))).rejects.toMatchObject({ digest: expect.stringContaining('/learners/') });
  await expect(read(ada, (await someTerm()).instructor)).rejects.toThrow(/404/);
});

test('an instructor reads the code that was saved in time but never submitted', async () => {
  const fay = await term.member('Fay');
  const sitting = await sat(fay);
  const { language, source } = await judged(sitting, 30, pass).then(() =>
    database().submission.findFirstOrThrow({ where: { attemptId: sitting.id } }),
  );
  await judged(sitting, 30, failure);
  const drafts = [
    { language: 'python', source: Buffer.from('superseded') },
    { language: 'python', source: Buffer.from('unsent') },
    { language, source },
  ];
  const saved = { attemptId: sitting.id, tab: fay.id, savedAt: examMinute(29) };
  await database().draft.createMany({
    data: drafts.map((draft, index) => ({ ...saved, ...draft, revision: index + 1 })),
  });
  const { text } = await read(fay);
  expect(text.match(/Saved in \w+, but not submitted/g)).toEqual(['Saved in Python, but not submitted']);
  expect(text).toContain('unsent');
  // The end made both submissions at once, so the page shows the better one.
  expect(text).not.toContain('An earlier submission');
});
