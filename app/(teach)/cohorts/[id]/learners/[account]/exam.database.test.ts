import { expect, test, vi } from 'vitest';
import { cellWords } from '#app/(teach)/cohorts/_board/cell-words.ts';
import { packRows, unpackRows } from '#app/(teach)/cohorts/_board/packed-rows.ts';
import { withClock } from '#domain/clock.ts';
import { selectOptionalBoard } from '#server/summaries/board/select-board.ts';
import { holding, someExamTerm } from '#server/summaries/gradebook/testing/exam-term.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { examKata, examMinute } from '#server/testing/exam.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { judged, pass, pastAttempt } from '#server/testing/stored-work.ts';
import LearnerPage from './page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

test('the board says where each learner stands with an exam, and nothing of their other attempts', async () => {
  const term = await someExamTerm();
  await judged(await pastAttempt(await term.member('Ada'), { kata: examKata }), 5, pass);
  await term.member('Ben', { extraMinutes: 15 });
  await term.sit(await term.member('Cy'), { endedAt: null, end: null });
  await judged(await term.sit(await term.member('Di', { sharesSince: null })), 10, holding(3));
  const board = (await withClock(examMinute(70), () => selectOptionalBoard(term.instructor, term.cohortId)))!;
  const rows = unpackRows(packRows(board.rows));
  expect(rows.map(({ work }) => cellWords(work!.cells[0]!, board.columns[0]!).spoken)).toEqual([
    'exam: absent, 0 of 40 points',
    'exam: not started',
    'exam: writing',
    'exam: sat, 24 of 40 points',
  ]);
  expect(rows[3]!.work).toMatchObject({ seenMs: null, cells: [{ points: 24 }, { hidden: true }] });
  expect(board.lesson).toBeNull();
});

test('the page of a learner who shares only an exam leads to its marking page', async () => {
  const term = await someExamTerm();
  const ada = await term.member('Ada', { sharesSince: null });
  const ben = await term.member('Ben', { leftAt: examMinute(40) });
  for (const learner of [ada, ben]) await judged(await term.sit(learner), 10, holding(3));
  const pageOf = (account: string, reader = term.instructor) =>
    readPage(LearnerPage, reader, { params: { id: term.cohortId, account } });
  const room = `/cohorts/${term.cohortId}/exams/${examKata}`;
  const page = await pageOf(ada.id);
  expect(page.text).toContain('24 of 40 Exam: sat');
  expect(page.text).not.toContain('etcd');
  expect(page.targetsOf('Mark the exam')).toEqual([`${room}/${ada.id}`]);
  await expect(pageOf(ben.id)).rejects.toMatchObject({ digest: expect.stringContaining(`${room}/${ben.id}`) });
  await expect(pageOf(ben.id, (await someExamTerm()).instructor)).rejects.toThrow('404');
});
