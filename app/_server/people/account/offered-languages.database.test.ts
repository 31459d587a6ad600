import { randomUUID } from 'node:crypto';
import { beforeEach, expect, it } from 'vitest';
import { languageChoice } from '#app/(learn)/katas/[slug]/_workbench/workbench.tsx';
import { findKata } from '#content/catalogue.ts';
import type { Terms } from '#content/course/terms.ts';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import { selectOptionalCourse } from '#server/cohorts/assignment/select-course.ts';
import { assignmentSchema, setAssignment } from '#server/cohorts/assignment/set-assignment.ts';
import { selectStartConditions } from '#server/cohorts/assignment/start-conditions.ts';
import { database } from '#server/database.ts';
import { actorOf, type Actor } from '#server/requests/session/actor.ts';
import { kata, saved, started, startedAt, submitted } from '#server/testing/attempt.ts';
import { sessionFor, someActor, withServerDatabase } from '#server/testing/database.ts';
import { selectPracticeWork } from '#server/work/attempt/kata-texts.ts';
import { startByForm } from '#server/work/attempt/requests.ts';
import { selectSolutions } from '#server/work/solution/queries.ts';
import { selectProgress } from '#server/work/standing/progress.ts';
import { submitJobFrom } from '#server/work/submission/submit.ts';

withServerDatabase();

const addGo = () => database().addedLanguage.create({ data: { language: 'go' } });
const removeGo = () => database().addedLanguage.deleteMany();
beforeEach(removeGo);

/** As their next request finds them. */
const afresh = async (actor: Actor): Promise<Actor> => (await actorOf(sessionFor(actor)))!;
const inGo = { kata, language: 'go', source: 'package solution' };
const absent = 'Go isn’t available on this site right now.';

it('pages offer Go only once a worker has it', async () => {
  const learner = await someActor();
  const offered = async () => {
    const actor = await afresh(learner);
    const { studyPlan } = await selectProgress(actor);
    const terms = await selectStartConditions(actor, findKata(kata)!);
    return [studyPlan.katas[0]!.languages, terms.offered].map((all) => all.includes('go'));
  };
  expect(await offered()).toEqual([false, false]);
  await addGo();
  expect(await offered()).toEqual([true, true]);
});

it('a learner cannot start a timed attempt in Go while it is not offered', async () => {
  const actor = await someActor();
  const form = new FormData();
  for (const [name, value] of Object.entries({ kata, mode: 'timed', language: 'go' })) form.set(name, value);
  expect(await startByForm(await afresh(actor), form)).toMatchObject({ message: `${absent} Choose another language.` });
  expect(await database().attempt.count({ where: { accountId: actor.id } })).toBe(0);
  await addGo();
  expect(await startByForm(await afresh(actor), form)).toMatchObject({ kind: 'open' });
});

it.each([
  ['practice', 'run', 'refused'],
  ['practice', 'submission', 'refused'],
  ['timed', 'run', 'refused'],
  ['timed', 'submission', 'accepted'],
] as const)('once Go has gone, a %s attempt’s %s in Go is %s', async (mode, kind, answer) => {
  const actor = await someActor();
  await started(actor, mode);
  const send = () => submitJobFrom(sessionFor(actor)!, kind, inGo, startedAt);
  await addGo();
  expect(await send()).toMatchObject({ kind: 'accepted' });
  await removeGo();
  expect(await send()).toMatchObject({
    kind: answer,
    ...(answer === 'refused' && { message: `${absent} Your code is still in the editor.` }),
  });
});

it('a learner still saves and opens their Go draft, and nobody else finds Go in the editor’s menu', async () => {
  const author = await someActor();
  const other = await someActor();
  await saved(author, (await started(author, 'practice')).id, startedAt, inGo);
  const pageOf = async (actor: Actor) => ({
    kata: findKata(kata)!,
    conditions: await selectStartConditions(actor, findKata(kata)!),
    work: await selectPracticeWork(actor, kata),
  });
  const page = await pageOf(author);
  expect(page.work.sources.go).toBe(inGo.source);
  expect(languageChoice(page, 'typescript')).toEqual({ languages: expect.arrayContaining(['go']), warning: undefined });
  expect(languageChoice(page, 'go').warning).toContain(absent);
  expect(languageChoice(await pageOf(other), 'typescript').languages).not.toContain('go');
});

async function pass(learner: Actor, language: string): Promise<void> {
  const { id } = await submitted(await afresh(learner), startedAt, { ...inGo, language });
  const verdict = { ...internalErrorVerdict({ id, kata }), kind: 'passed' };
  await database().submission.update({ where: { id }, data: { state: 'done', verdict } });
}

it('once Go has gone, only a learner who passed in it still reads its solutions', async () => {
  const author = await someActor();
  const other = await someActor();
  const readsGo = async (learner: Actor) => {
    const seen = await selectSolutions(await afresh(learner), findKata(kata)!);
    return seen.kind === 'shown' ? seen.solutions.some(({ language }) => language === 'go') : seen.kind;
  };
  await addGo();
  await pass(author, 'go');
  await pass(other, 'typescript');
  expect([await readsGo(author), await readsGo(other)]).toEqual([true, true]);
  await removeGo();
  expect([await readsGo(author), await readsGo(other)]).toEqual([true, false]);
});

async function someCourse(languages: string[]) {
  const instructor = await someActor();
  const learner = await someActor();
  const create = [
    { accountId: instructor.id, role: 'instructor' as const },
    { accountId: learner.id, role: 'learner' as const },
  ];
  const data = { name: 'Spring', joinCode: randomUUID(), languages, memberships: { create } };
  const { id } = await database().cohort.create({ data });
  const read = async () => (await selectOptionalCourse(await afresh(instructor), id))!;
  /** Resolves to the stored languages. */
  const save = async (edits: Partial<Terms>) => {
    const { terms: seen } = (await read()).entries.find((one) => one.id === kata)!;
    const given = { cohort: id, subject: { assignment: kata, seen }, terms: { ...seen, ...edits } };
    expect(await setAssignment(await afresh(instructor), assignmentSchema.parse(given))).toMatchObject({
      kind: 'done',
    });
    return (await database().assignment.findFirstOrThrow({ where: { cohortId: id, kata } })).languages;
  };
  return { learner, save, listsGo: async () => (await read()).languages.some(({ language }) => language === 'go') };
}

it('the course’s form lists Go once it is added, and an assignment keeps its narrower choice', async () => {
  const { save, listsGo } = await someCourse([]);
  expect(await listsGo()).toBe(false);
  await addGo();
  expect(await listsGo()).toBe(true);
  const languages = ['typescript', 'javascript', 'python'] as const;
  expect(await save({ languages })).toEqual(languages);
  await removeGo();
  expect(await save({ points: 5 })).toEqual(languages);
});

it('an assignment in Go keeps its choice when Go goes, and its learners read why nothing earns points', async () => {
  const { learner, save, listsGo } = await someCourse(['go']);
  expect([await listsGo(), await save({ points: 5 })]).toEqual([true, ['go']]);
  expect((await selectStartConditions(learner, findKata(kata)!)).warnings.python).toBe(
    'Python earns no points in your course. Only Go does, and it isn’t available right now. Tell your instructor.',
  );
});

it('the course’s form still lists Go if passes in it earn points, so that unticking another language keeps them', async () => {
  const { learner, listsGo } = await someCourse([]);
  await addGo();
  await pass(learner, 'go');
  await removeGo();
  expect(await listsGo()).toBe(true);
});
