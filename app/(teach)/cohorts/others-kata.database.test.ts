/** A learner is in two cohorts, and one of them has its own kata. */
import { beforeAll, expect, it, vi } from 'vitest';
import { exportFiles } from '#contract/api/resources.ts';
import { secretWord } from '#domain/kata/testing/own-kata.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { clientOf } from '#server/entrances/api/testing/client.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectOptionalBoard } from '#server/summaries/board/select-board.ts';
import { raft, someTerm } from '#server/summaries/gradebook/testing/term.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { examMinute } from '#server/testing/exam.ts';
import SharedPage from '../../(learn)/shared/[cohort]/page.tsx';
import { afterExam, fileOf, ownRule, ownSource, readAfterExam, someOwnTerm } from '../testing/own-term.ts';
import ResultsPage from './[id]/assignments/[assignment]/page.tsx';
import LearnerPage from './[id]/learners/[account]/page.tsx';
import CohortPage from './[id]/page.tsx';
import RulePage from './[id]/rules/[kata]/[rule]/page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

let owner: Awaited<ReturnType<typeof someOwnTerm>>;
let id: string;
let readers: Record<'its instructor' | 'an instructor of both', Actor>;

// The other cohort follows the standard, so its board covers katas that it has not set.
beforeAll(async () => {
  owner = await someOwnTerm();
  const other = await someTerm();
  id = other.cohortId;
  readers = { 'its instructor': other.instructor, 'an instructor of both': owner.instructor };
  await database().assignment.deleteMany({ where: { cohortId: id } });
  await database().membership.createMany({
    data: [
      { cohortId: id, accountId: owner.ben.id, role: 'learner', sharesSince: new Date(0) },
      { cohortId: id, accountId: owner.instructor.id, role: 'instructor' },
    ],
  });
  const clock = { startedAt: examMinute(72), limitSeconds: 1200, deadlineAt: examMinute(92) };
  await someAttempt(database(), owner.ben.id, { kata: owner.kata, contract: 1, mode: 'timed', ...clock });
  const comments = { create: { authorId: owner.ben.id, text: 'Which zebra?', createdAt: examMinute(80) } };
  await database().conversation.create({
    data: { cohortId: id, submissionId: owner.last, line: 1, waitingSince: examMinute(80), comments },
  });
});

function expectNothingIn(text: string): void {
  expect(text).not.toMatch(secretWord);
  for (const secret of [ownRule, ownSource, 'Lost messages']) expect(text).not.toContain(secret);
}

const both = ['its instructor', 'an instructor of both'] as const;

it.each(both)('the other cohort’s pages show %s only that the work exists', async (who) => {
  const read = (page: Parameters<typeof readAfterExam>[0], params = {}) =>
    readAfterExam(page, readers[who], { params: { id, ...params } });
  const pages = [await read(CohortPage), await read(LearnerPage, { account: owner.ben.id })];
  for (const { text } of pages) expect(text).toContain('Another course’s kata');
  for (const { html, targets } of [...pages, await read(ResultsPage, { assignment: raft })]) {
    expectNothingIn(html);
    expect(targets.filter((target) => /^.(attempts|submissions)\/|own-/.test(target))).toEqual([]);
  }
  await expect(read(RulePage, { kata: owner.kata, rule: ownRule })).rejects.toThrow('404');
  const board = await afterExam(() => selectOptionalBoard(readers[who], id));
  expect(board).toMatchObject({ lesson: null, rows: [{ work: { stuck: [] } }] });
});

it.each(both)('the other cohort’s files and API give %s only the attempts’ times', async (who) => {
  const textOf = async (file: string) => (await fileOf(readers[who], id, file)).text();
  for (const file of exportFiles.filter((name) => !name.endsWith('.xlsx'))) expectNothingIn(await textOf(file));
  expect(JSON.parse(await textOf('submissions.json'))).toEqual([]);
  const masked = { hints_opened: null, submissions: null, passed_at: null, passed_in_time: null, kata_name: null };
  expect(JSON.parse(await textOf('attempts.json'))).toMatchObject(Array(3).fill(masked));
  expect(JSON.parse(await textOf('matrix.json'))).toMatchObject([{ stuck: '' }]);
  const { body } = await (await clientOf(readers[who], 'read')).ask(`/cohorts/${id}/gradebook`);
  expectNothingIn(JSON.stringify(body));
});

it('a learner’s own view names neither unopened homework nor the kata of an exam that they have not started', async () => {
  const { cohortId, kata, member } = owner;
  await database().assignment.updateMany({ where: { cohortId, id: kata }, data: { opens: '2026-04-01T00:00' } });
  const { html, text } = await readAfterExam(SharedPage, await member('Cy'), { params: { cohort: cohortId } });
  expect(text).toMatch(/Final.*Upcoming homework 1/);
  expectNothingIn(html);
  expect(html).not.toContain(kata);
});
