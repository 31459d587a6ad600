/** What a running exam accepts, and from whom. worker/deadlines tests its end. */
import { expect, it } from 'vitest';
import { decodeText } from '#contract/text/codec.ts';
import { tell } from '#domain/queue.ts';
import { statementsOf } from '#prisma/testing/count-statements.ts';
import { database } from '#server/database.ts';
import { closedByExam, examIsElsewhere } from '#server/requests/session/caller.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { examKata as kata, storeSitting } from '#server/testing/exam.ts';
import { listening, statesOf } from '#server/testing/streams.ts';
import { attemptEvents } from '../attempt/events.ts';
import { selectKataTexts } from '../attempt/kata-texts.ts';
import { askAboutCopy, noteHint } from '../attempt/requests.ts';
import { answerDraftText } from '../draft/requests.ts';
import { jobEvents } from '../submission/events.ts';
import { answerSubmissionList } from '../submission/requests.ts';
import { dueExam, overtaken, refusal } from './testing/candidate.ts';

withServerDatabase();

const request = new Request('http://127.0.0.1/');
const submittedIn = async (attemptId: string): Promise<string[]> =>
  (await database().submission.findMany({ where: { attemptId } })).map(({ source }) => decodeText(source));

it('a save in an exam is one statement', async () => {
  const { ada } = await dueExam();
  const { id } = await ada.sit(0);
  for (const base of [0, 1]) expect(await statementsOf(() => ada.save(base + 1, id, base, `v${base}`))).toHaveLength(1);
  expect(await database().draft.count({ where: { attemptId: id } })).toBe(2);
});

it('an exam that was running at the upgrade takes saves and submissions, and ends', async () => {
  const { ada, actor, cohort } = await dueExam({ title: null });
  const { id } = await storeSitting(actor, cohort, { sessionId: ada.session.id });
  expect(await ada.start(1)).toMatchObject({ kind: 'already-open', attempt: { id } });
  expect((await ada.save(2, id, 0, 'saved')).status).toBe(200);
  await ada.submit(3, id, 'submitted');
  await ada.finish(4, id);
  expect(await submittedIn(id)).toContain('submitted');
  expect(await database().attempt.findUnique({ where: { id } })).toMatchObject({ end: 'handed_in' });
});

it('only the exam’s session reads the exam’s work, and it reads no other', async () => {
  const { ada, spare } = await dueExam();
  const workAt = async (minute: number, attempt?: string) => ({
    ...(await ada.submit(minute, attempt)),
    run: (await ada.run(minute, attempt)).id,
  });
  const earlier = await workAt(-1);
  const own = await workAt(1, (await ada.sit(0)).id);
  async function statuses(session: Session, { id, run, attempt }: typeof own): Promise<number[]> {
    const answers = await Promise.all([
      answerDraftText(session, attempt, request),
      attemptEvents(session, attempt, request),
      jobEvents(session, 'submission', id, request),
      jobEvents(session, 'run', run, request),
    ]);
    for (const { body } of answers) await body?.cancel();
    return answers.map(({ status }) => status);
  }
  expect(await statuses(ada.session, own)).toEqual([200, 200, 200, 200]);
  expect(await statuses(ada.session, earlier)).toEqual([403, 403, 403, 403]);
  expect(await statuses(spare.session, own)).toEqual([403, 403, 403, 403]);
  expect(await (await answerSubmissionList(ada.session, kata)).json()).toMatchObject({ submissions: [{ id: own.id }] });
  const copy = { attempt: earlier.attempt, source: 'code', prose: null };
  expect(await ada.at(2, (who) => askAboutCopy(who, copy))).toEqual({ kind: 'hidden' });
});

it.each([kata, 'logical-clocks'])('a tab that was practising %s sends nothing during an exam', async (slug) => {
  const { ada } = await dueExam();
  const over = { kata: slug };
  const { attempt } = await ada.submit(-1, undefined, 'code', over);
  await ada.sit(0);
  const closed = { status: 403, ...closedByExam };
  expect(await ada.save(1, attempt, 0, 'old')).toEqual(closed);
  expect(await ada.save(1, 'practice', 0, 'old', over)).toEqual(closed);
  expect(await ada.submit(1, attempt, 'old', over)).toEqual(closed);
  expect(await ada.run(1, attempt, 'old', over)).toEqual(closed);
  expect(await ada.finish(1, attempt)).toEqual(closedByExam);
  expect(await ada.at(1, (who) => noteHint(who, { attempt, hint: 1 }))).toEqual(closedByExam);
});

it.each(['quick save', 'locked save', 'submission', 'finish'] as const)(
  'a %s that an admission overtakes changes nothing',
  async (what) => {
    const { ada, spare } = await dueExam();
    const { id } = await ada.sit(0);
    const acts = {
      'quick save': () => ada.save(1, id, 0, 'ousted'),
      'locked save': () => ada.save(1, id, 7, 'ousted'),
      submission: () => ada.submit(1, id, 'ousted'),
      finish: () => ada.finish(1, id),
    };
    const admission = { where: { id }, data: { sessionId: spare.session.id } };
    expect(await overtaken<object>(acts[what], ({ attempt }) => attempt.update(admission))).toMatchObject(
      examIsElsewhere,
    );
    expect(await spare.save(2, id, 0, 'admitted')).toMatchObject({ status: 200, revision: 1 });
    expect(await submittedIn(id)).toEqual([]);
  },
);

it.each([true, false])('an exam sends and notes hints only if they are on (%s)', async (examHints) => {
  const { ada } = await dueExam({ examHints });
  const { id: attempt } = await ada.sit(0);
  const texts = await ada.at(1, (who) => selectKataTexts(who, kata));
  expect(texts).toMatchObject({ kind: 'shown', hints: examHints ? expect.arrayContaining([expect.any(String)]) : [] });
  const noted = await ada.at(1, (who) => noteHint(who, { attempt, hint: 1 }));
  expect(noted).toEqual(examHints ? { kind: 'noted', hintsOpened: [1] } : refusal('Hints are off'));
});

it('an exam offers and accepts only the course’s languages', async () => {
  const { ada, cohort } = await dueExam({ kata: 'logical-clocks' });
  await database().cohort.update({ where: { id: cohort }, data: { languages: ['python'] } });
  const other = refusal('doesn’t accept TypeScript');
  expect(await ada.start(0, { language: 'typescript' })).toEqual(other);
  const { id, ...attempt } = await ada.sit(0);
  expect(attempt).toMatchObject({ work: { language: 'python' }, exam: { languages: ['python'] } });
  expect(await ada.submit(1, id)).toMatchObject(other);
  expect(await ada.run(1, id)).toMatchObject(other);
  await ada.save(2, id, 0, 'in Python', { language: 'python' });
  await ada.save(3, id, 1, 'in TypeScript');
  await ada.finish(4, id);
  expect(await submittedIn(id)).toEqual(['in Python']);
});

it('an exam on etcd in Go starts only while the site offers Go, and then accepts Go to its end', async () => {
  const { ada, cohort } = await dueExam({ kata: 'election-on-etcd' });
  await database().cohort.update({ where: { id: cohort }, data: { languages: ['go'] } });
  const inGo = { language: 'go' };
  expect(await ada.start(0, inGo)).toEqual(refusal('Go isn’t available'));
  await database().addedLanguage.create({ data: inGo });
  const { id, ...attempt } = await ada.sit(0, inGo);
  await database().addedLanguage.deleteMany();
  expect(attempt).toMatchObject({ work: inGo, exam: { languages: ['go'] } });
  expect(await ada.submit(1, id, 'in Python', { language: 'python' })).toMatchObject(refusal('doesn’t accept Python'));
  await ada.submit(2, id, 'in Go', inGo);
  expect(await submittedIn(id)).toEqual(['in Go']);
});

it.each(['', 'Too short.'])(
  'a learner cannot give up an exam, but finishes with the argument “%s”',
  async (argument) => {
    const { ada } = await dueExam({ kata: 'idempotent-payments' });
    const { id } = await ada.sit(0);
    await ada.save(1, id, 0, 'last', { prose: { argument } });
    expect(await ada.finish(2, id, 'abandoned')).toEqual(refusal('can’t give up'));
    expect(await ada.finish(2, id)).toMatchObject({ kind: 'ended', writing: null });
    expect(await ada.submit(3, id, 'from the solutions')).toMatchObject(refusal('has ended'));
    expect(await ada.save(3, id, 1, 'from the solutions')).toMatchObject({ status: 410 });
    expect(await submittedIn(id)).toEqual(['last']);
  },
);

it('a finished exam’s stream tells of its reopening, and then hears only the exam’s cohort', async () => {
  const { ada, actor, cohort } = await dueExam();
  await dueExam({ examMinutes: null }, {}, actor);
  const { id } = await ada.sit(0);
  await ada.finish(1, id);
  await listening();
  const states = statesOf(await attemptEvents(ada.session, id, request));
  expect(await states.next()).toMatchObject({ state: { end: 'handed-in' } });
  const deadlineAt = new Date('2099-01-01');
  await database().attempt.update({ where: { id }, data: { endedAt: null, end: null, deadlineAt } });
  await tell(database(), { kind: 'attempt', id });
  expect(await states.next()).toMatchObject({ state: { kind: 'open' }, cohorts: [{ id: cohort }] });
  await states.close();
});

it('a trial’s workbench lists none of the instructor’s earlier submissions', async () => {
  const { ada } = await dueExam({}, { role: 'instructor' });
  await ada.submit(0, undefined);
  const { id } = await ada.submit(2, (await ada.sit(1)).id);
  expect(await (await answerSubmissionList(ada.session, kata)).json()).toMatchObject({ submissions: [{ id }] });
});
