/** Stores a cohort whose course is homework and an exam on its own kata, with two learners' work. */
import { parseJudgedParts } from '#content/folder-files/parse-folder.ts';
import type { Description } from '#contract/folder/description.ts';
import { stagesFor } from '#contract/folder/stages.ts';
import { failedWith } from '#contract/testing/verdicts.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { withClock } from '#domain/clock.ts';
import { addOwnKata, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectCohortFile } from '#server/summaries/gradebook/files.ts';
import { someTerm } from '#server/summaries/gradebook/testing/term.ts';
import { examMinute, storeExam, storeSitting } from '#server/testing/exam.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { judged, pass, pastAttempt } from '#server/testing/stored-work.ts';

/** Every object has a property of this name. */
export const ownRule = 'constructor';
export const ownSource = 'const stripes = 7;';

const faults: Description['faults'] = ['reordering', 'duplicates', 'loss', 'restarts'];
const rules = {
  ...parseJudgedParts(zebraFolder()).description.rules,
  [ownRule]: { title: 'Each zebra counts once', explanation: 'Zebras look alike.' },
};

/** The first `held` of its five stages hold. */
export const holding = (held: number): Extract<Verdict, { kind: 'failed' }> => ({
  ...failedWith([], [ownRule]),
  version: 1,
  stages: stagesFor(faults).map(({ id, title }, index) => ({ id, title, outcome: index < held ? 'held' : 'broken' })),
});

/** The exam is over by then. */
export const afterExam = <Result>(act: () => Promise<Result>): Promise<Result> => withClock(examMinute(90), act);

export const readAfterExam: typeof readPage = (...asked) => afterExam(() => readPage(...asked));

export async function fileOf(reader: Actor, cohortId: string, name: string): Promise<Response> {
  const file = await afterExam(() => selectCohortFile(reader, cohortId, name));
  if (file === null || 'message' in file) throw new Error(`${name} was refused`);
  return new Response(await afterExam(() => new Response(file.body).arrayBuffer()));
}

/** The homework is worth 10 points and the exam 40. Ada passes both, and Ben is stuck with 4 and 24. */
export async function someOwnTerm(described: Partial<Description> = {}, title = 'Zebra census') {
  const term = await someTerm();
  const { cohortId } = term;
  await database().cohort.update({ where: { id: cohortId }, data: { timeZone: 'UTC' } });
  await database().assignment.updateMany({ where: { cohortId }, data: { isSet: false } });
  const kata = await addOwnKata(database(), cohortId, zebraFolder({ faults, rules, title, ...described }));
  const exam = `${kata}--2`;
  await database().assignment.create({ data: { cohortId, kata, title, points: 10, partial: true } });
  await storeExam(cohortId, { kata, number: 2, title: 'Final', partial: true });

  const own = { kata, contract: 1 };
  const clock = { startedAt: examMinute(-100), deadlineAt: examMinute(-80), endedAt: examMinute(-85) };
  const sit = (learner: Actor) =>
    storeSitting(learner, cohortId, { ...own, assignment: exam, endedAt: examMinute(30), end: 'expired' });
  const source = { source: Buffer.from(ownSource) };

  const ada = await term.member('Ada');
  await judged(await pastAttempt(ada, { ...own, ...clock }), 5, { ...pass, version: 1 });
  await judged(await sit(ada), 10, { ...pass, version: 1 });
  const ben = await term.member('Ben');
  const homework = await pastAttempt(ben, { ...own, ...clock });
  await database().hintUse.create({ data: { attemptId: homework.id, hint: 1, openedAt: examMinute(-99) } });
  for (const minute of [1, 2, 3, 4]) await judged(homework, minute, holding(2), source);
  const sitting = await sit(ben);
  for (const minute of [1, 2, 3]) await judged(sitting, minute, holding(3), source);
  const last = await judged(sitting, 4, holding(3), source);
  return { ...term, kata, exam, ada, ben, last };
}
