import { randomUUID } from 'node:crypto';
import { beforeEach, expect, it } from 'vitest';
import { languageChoice } from '#app/(learn)/katas/[slug]/_workbench/workbench.tsx';
import { fieldsOf } from '#app/(teach)/cohorts/[id]/dates/_dates/fields.ts';
import { findKata } from '#content/catalogue.ts';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import { planFormSchema } from '#server/cohorts/assignment/plan-form.ts';
import { selectOptionalPlan } from '#server/cohorts/assignment/select-plan.ts';
import { setPlan } from '#server/cohorts/assignment/set-plan.ts';
import { selectStartTerms } from '#server/cohorts/assignment/start-terms.ts';
import { database } from '#server/database.ts';
import { actorOf, type Actor } from '#server/requests/session/actor.ts';
import { kata, saved, started, startedAt, submitted } from '#server/testing/attempt.ts';
import { sessionFor, someActor, withServerDatabase } from '#server/testing/database.ts';
import { selectPracticeWork } from '#server/work/attempt/queries.ts';
import { startByForm } from '#server/work/attempt/start.ts';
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
    const { course, agenda } = await selectProgress(actor);
    const terms = await selectStartTerms(actor, findKata(kata)!);
    return [course.languages[kata]!, agenda.katas[0]!.languages, terms.offered].map((all) => all.includes('go'));
  };
  expect(await offered()).toEqual([false, false, false]);
  await addGo();
  expect(await offered()).toEqual([true, true, true]);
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
    terms: await selectStartTerms(actor, findKata(kata)!),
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
  const read = async () => (await selectOptionalPlan(await afresh(instructor), id))!;
  /** Resolves to the stored languages. */
  const save = async (edits: Record<string, string>) => {
    const { plan } = await read();
    const change = planFormSchema.parse({ cohort: id, seen: JSON.stringify(plan), ...fieldsOf(plan), ...edits });
    expect(await setPlan(await afresh(instructor), change)).toMatchObject({ kind: 'done' });
    return (await database().cohort.findUniqueOrThrow({ where: { id } })).languages;
  };
  return { learner, save, listsGo: async () => (await read()).listed.includes('go') };
}

it('a course in every listed language also takes Go once it is added, and a narrower one does not', async () => {
  const { save, listsGo } = await someCourse([]);
  expect(await listsGo()).toBe(false);
  expect(await save({ 'language:python': 'off' })).toEqual(['typescript', 'javascript']);
  expect(await save({ 'language:python': 'on' })).toEqual([]);
  await addGo();
  expect(await save({ 'language:go': 'off' })).toEqual(['typescript', 'javascript', 'python']);
  await removeGo();
  expect(await save({ [`points:${kata}`]: '5' })).toEqual(['typescript', 'javascript', 'python']);
});

it('a course in Go keeps its choice when Go goes, and its learners read why nothing earns points', async () => {
  const { learner, save, listsGo } = await someCourse(['go']);
  expect([await listsGo(), await save({ [`points:${kata}`]: '5' })]).toEqual([true, ['go']]);
  expect((await selectStartTerms(learner, findKata(kata)!)).warnings.python).toBe(
    'Python earns no points in your course. Only Go does, and it isn’t available right now. Tell your instructor.',
  );
});

it('an instructor who unticks another language takes no points from passes in Go', async () => {
  const { learner, save, listsGo } = await someCourse([]);
  await addGo();
  await pass(learner, 'go');
  await removeGo();
  expect([await listsGo(), await save({ 'language:python': 'off' })]).toEqual([
    true,
    ['typescript', 'javascript', 'go'],
  ]);
});
