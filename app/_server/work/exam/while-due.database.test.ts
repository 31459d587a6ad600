/** From the window's opening until the learner has sat the exam, its family takes no work but drafts. */
import { expect, it } from 'vitest';
import { selectOpenAttempt } from '#domain/work/attempt/detail.ts';
import { listSubmissions } from '#domain/work/submission/list.ts';
import { statementsOf } from '#prisma/testing/count-statements.ts';
import { asViewer } from '#server/readers.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { examKata } from '#server/testing/exam.ts';
import { selectPracticeWork } from '../attempt/kata-texts.ts';
import { askAboutCopy, noteHint, start } from '../attempt/requests.ts';
import { answerDraftText } from '../draft/requests.ts';
import { jobEvents } from '../submission/events.ts';
import { browserOf, dueExam, refusal } from './testing/candidate.ts';

withServerDatabase();

const closed = refusal('closed until you’ve sat your exam');
const request = new Request('http://127.0.0.1/');

it('an exam that is due lets no attempt begin in its family, and leaves other katas open', async () => {
  const { ada } = await dueExam();
  expect(await ada.at(0, (who) => start(who, { kata: 'idempotent-payments', mode: 'timed' }))).toEqual(closed);
  expect(await ada.save(0, 'practice', 0, 'code')).toMatchObject(closed);
  expect(await ada.submit(0, undefined)).toMatchObject(closed);
  expect(await ada.submit(0, undefined, 'code', { kata: 'logical-clocks' })).toMatchObject({ status: 202 });
});

it.each([examKata, 'payments-on-dynamodb'])('an open attempt at %s rests until the window closes', async (kata) => {
  const { actor, cohort } = await dueExam();
  const ada = browserOf(actor, cohort, kata);
  const { attempt } = await ada.submit(-1, undefined);
  expect(await ada.submit(0, attempt)).toMatchObject(closed);
  expect(await ada.run(0, attempt)).toMatchObject(closed);
  expect(await ada.finish(0, attempt)).toEqual(closed);
  expect(await ada.at(0, (who) => noteHint(who, { attempt, hint: 1 }))).toEqual(closed);
  expect(await ada.at(0, (who) => start(who, { kata, mode: 'practice' }))).toEqual(closed);
  expect(await ada.run(60, attempt)).toMatchObject({ status: 202, attempt });
});

it('the site stores a draft while an exam is due, but no answer shows earlier work', async () => {
  const { ada, spare } = await dueExam();
  const { id, attempt } = await ada.submit(-1, undefined, 'earlier');
  expect(await ada.save(1, attempt, 0, 'earlier, and more')).toMatchObject({ status: 200 });
  for (const address of [attempt, 'practice'])
    expect(await spare.save(2, address, 0, '')).toEqual({ status: 403, ...refusal('hidden for now') });
  await ada.at(2, async (who) => {
    expect((await answerDraftText(ada.session, attempt, request)).status).toBe(404);
    expect((await jobEvents(ada.session, 'submission', id, request)).status).toBe(404);
    expect(await askAboutCopy(who, { attempt, source: '', prose: null })).toEqual({ kind: 'hidden' });
    expect(await selectOpenAttempt(asViewer(who), examKata)).toBeNull();
    expect((await selectPracticeWork(who, examKata)).sources).toEqual({});
    expect(await listSubmissions(asViewer(who), { limit: 9 })).toEqual([]);
  });
  expect((await ada.at(60, (who) => selectOpenAttempt(asViewer(who), examKata)))?.draft?.source).toBe(
    'earlier, and more',
  );
});

it('an exam that is yet to open adds no statement to a submission', async () => {
  const { ada } = await dueExam();
  const { attempt } = await ada.submit(-2, undefined);
  expect(await statementsOf(() => ada.submit(-1, attempt))).toHaveLength(4);
});

it('a second cohort’s exam in the same family does not stop the one that is running', async () => {
  const { ada, actor } = await dueExam({ examHints: true });
  const second = await dueExam({}, {}, actor);
  const { id: attempt } = await ada.sit(0);
  expect(await ada.submit(1, attempt)).toMatchObject({ status: 202 });
  expect(await ada.at(1, (who) => noteHint(who, { attempt, hint: 1 }))).toMatchObject({ kind: 'noted' });
  expect(await ada.finish(2, attempt)).toMatchObject({ kind: 'ended' });
  expect(await second.ada.sit(3)).toMatchObject({ draft: null, exam: { cohort: second.cohort } });
});
