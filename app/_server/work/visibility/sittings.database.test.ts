/** What a sitting or a trial hides, and who sees a sitting. */
import { expect, it } from 'vitest';
import { withClock } from '#domain/clock.ts';
import { canAsk, selectConversationAccess } from '#domain/work/access/conversations.ts';
import { listAttempts } from '#domain/work/history/attempts.ts';
import { selectOptionalSubmission } from '#domain/work/submission/submission.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { removeAndEndSessions } from '#server/requests/session/end-sessions.ts';
import { whyNoDownload } from '#server/summaries/own-data/download.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { examKata, examMinute, inBrowser, storeExam, storeSitting } from '#server/testing/exam.ts';
import { listComparable } from '#server/testing/history.ts';
import { failure, pastAttempt } from '#server/testing/stored-work.ts';
import { selectKataTexts } from '../attempt/kata-texts.ts';
import { cohortOf, learnerIn, writtenBy } from '../review/testing/classroom.ts';
import { selectSolutionAccess } from '../solution/access.ts';
import { selectOptionalWriting } from '../writing/queries.ts';
import { everyWay, families, waysTo, workIn, type Worked } from './testing/earlier-work.ts';

withServerDatabase();

const ended = { endedAt: examMinute(20), end: 'handed_in' } as const;

async function classWithExam(kata = examKata) {
  const instructor = await someActor();
  const cohortId = await cohortOf(instructor);
  await storeExam(cohortId, { kata });
  const learner = await learnerIn(cohortId);
  return { instructor, cohortId, learner, earlier: await workIn(await pastAttempt(learner, { kata }), failure) };
}

async function withholdsRules(reader: Actor, { submission }: Worked): Promise<boolean> {
  const { state } = (await selectOptionalSubmission(asViewer(reader), submission))!;
  return state.kind === 'done' && state.ruleNotes?.kind === 'withheld';
}

it.each(families)('a sitting of $exam hides all other work until it ends', async ({ exam: kata }) => {
  const { cohortId, learner, earlier } = await classWithExam(kata);
  const other = families.find(({ exam }) => exam !== kata)!.exam;
  const elsewhere = await workIn(await pastAttempt(learner, { kata: other }));
  const sitting = await workIn(await storeSitting(learner, cohortId, { kata }), failure);
  const ways = (reader: Actor) => Promise.all([sitting, earlier, elsewhere].map((work) => waysTo(reader, work)));
  const seated = await inBrowser(learner);
  expect(await ways(seated)).toEqual([everyWay, [], []]);
  expect(await listAttempts(asViewer(seated), { limit: 9 })).toMatchObject([{ id: sitting.id, examKind: 'exam' }]);
  expect((await selectKataTexts(seated, kata)).kind).toBe('shown');
  expect(await selectKataTexts(seated, other)).toMatchObject({ message: 'Hidden until your exam ends.' });
  expect((await selectSolutionAccess(seated))(other)).toEqual({ kind: 'exam', until: 'until your exam ends' });
  expect(await withholdsRules(seated, sitting)).toBe(false);
  expect(await canAsk(asViewer(seated))).toBe(false);

  await database().attempt.update({ where: { id: sitting.id }, data: ended });
  expect(await ways(learner)).toEqual([everyWay, everyWay, everyWay]);
});

it('a sitting from memory hides its prompt, and the rules in its verdicts', async () => {
  const { cohortId, learner } = await classWithExam();
  const sitting = await workIn(await storeSitting(learner, cohortId, { mode: 'from_memory' }), failure);
  expect((await selectKataTexts(learner, examKata)).kind).toBe('hidden');
  expect(await withholdsRules(learner, sitting)).toBe(true);
});

it('another cohort’s due exam does not hide a running sitting', async () => {
  const first = await classWithExam();
  const second = await classWithExam();
  const learner = await learnerIn(first.cohortId, second.cohortId);
  const sitting = await workIn(await storeSitting(learner, first.cohortId));
  expect(await withClock(examMinute(5), () => waysTo(learner, sitting))).toEqual(everyWay);
});

it.each(families)('a trial of $exam from memory costs an instructor no other page', async ({ exam: kata }) => {
  const { instructor, cohortId, earlier } = await classWithExam(kata);
  const own = await workIn(await pastAttempt(instructor, { kata }));
  const tried = await storeSitting(instructor, cohortId, { kata, mode: 'from_memory', sitting: null });
  expect((await selectKataTexts(instructor, kata)).kind).toBe('hidden');
  expect(await withholdsRules(instructor, await workIn(tried, failure))).toBe(true);

  for (const work of [earlier, own]) expect(await waysTo(instructor, work)).toEqual(everyWay);
  expect(await withholdsRules(instructor, earlier)).toBe(false);
  expect((await selectSolutionAccess(instructor))(kata).kind).toBe('shown');
  expect((await selectConversationAccess(asViewer(instructor), earlier.submission))!.hiding).toBeUndefined();
  expect(await whyNoDownload(asViewer(instructor))).toBeNull();
});

it.each([
  { who: 'never agreed to share', kata: 'logical-clocks', data: { sharesSince: null } },
  { who: 'left on the earlier terms', kata: 'raft-election', data: { leftAt: examMinute(0) } },
  {
    who: 'was dismissed at its start',
    kata: examKata,
    data: { joinedAt: examMinute(-9), leftAt: examMinute(0), gradesStaySince: examMinute(-9) },
  },
])('only a cohort’s managers see the sitting of a learner who $who, and nothing more', async ({ kata, data }) => {
  const { instructor, cohortId, learner, earlier } = await classWithExam(kata);
  const sitting = await workIn(await storeSitting(learner, cohortId, { kata, ...ended }));
  const stranger = await someActor();
  const foreign = await workIn(await storeSitting(learner, await cohortOf(stranger), { kata, ...ended }));
  await database().membership.updateMany({ where: { accountId: learner.id }, data });

  for (const manager of [instructor, await someActor(true)]) expect(await waysTo(manager, sitting)).toEqual(everyWay);
  for (const work of [earlier, foreign]) expect(await waysTo(instructor, work)).toEqual([]);
  expect(await listComparable(instructor, sitting.id)).toEqual([]);
  for (const other of [stranger, await learnerIn(cohortId)]) expect(await waysTo(other, sitting)).toEqual([]);
});

it('a text that a learner adds to their sitting after leaving does not stay with the cohort', async () => {
  const { instructor, cohortId, learner } = await classWithExam();
  const { id: attemptId } = await storeSitting(learner, cohortId, ended);
  await database().membership.updateMany({ where: { accountId: learner.id }, data: { leftAt: examMinute(90) } });
  const later = await writtenBy(learner, { attemptId, createdAt: examMinute(99) });
  expect(await selectOptionalWriting(instructor, later)).toBeNull();
});

it('a sitting outlasts its account’s removal, and is hidden while its cohort is archived', async () => {
  const { instructor, cohortId, learner } = await classWithExam();
  const sitting = await workIn(await storeSitting(learner, cohortId));
  expect(await removeAndEndSessions(database(), learner.id, null)).toBe(true);
  expect(await waysTo(instructor, sitting)).toEqual(everyWay);
  await database().cohort.update({ where: { id: cohortId }, data: { archivedAt: examMinute(99) } });
  expect(await waysTo(instructor, sitting)).toEqual([]);
});

it('an instructor’s trial stays their own', async () => {
  const instructor = await someActor();
  const colleague = await someActor();
  const trial = await storeSitting(instructor, await cohortOf(instructor, colleague), { sitting: null });
  expect(await waysTo(colleague, await workIn(trial))).toEqual([]);
});
