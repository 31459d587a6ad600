/** What a kata's page shows around its attempt: texts, earlier work and the learner's courses. Server only. */
import type { Kata } from '#content/kata-definition/kata.ts';
import { canAsk } from '#domain/work/access/conversations.ts';
import type { AttemptDetail } from '#domain/work/attempt/detail.ts';
import { listKataAttempts, type AttemptRow } from '#domain/work/history/attempts.ts';
import { selectStartConditions } from '#server/cohorts/assignment/start-conditions.ts';
import { listOwnMemberships } from '#server/cohorts/cohort/own-memberships.ts';
import { selectExtraMinutes } from '#server/cohorts/extra-time/extra-time.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectKataTexts, type SeenTexts } from '#server/work/attempt/kata-texts.ts';
import { selectOptionalTried } from '#server/work/exam/offer.ts';
import { mustPass, needsNoPass } from '#server/work/solution/policy.ts';
import { listOwnGrades } from '#server/work/standing/progress.ts';
import { isArgumentForfeit } from '#server/work/writing/keys.ts';
import { attemptsMax } from './result.ts';
import { selectOnward } from './select-onward.ts';
import { selectShown, selectShownIn, type Shown } from './select-shown.ts';
import type { WorkbenchProps } from './workbench-props.ts';

interface Context extends Pick<
  WorkbenchProps,
  | 'attempts'
  | 'onward'
  | 'teaches'
  | 'solutionsOpen'
  | 'extraMinutes'
  | 'canAsk'
  | 'conditions'
  | 'grades'
  | 'trial'
  | 'argumentIsForfeit'
> {
  texts: SeenTexts;
  answer: Shown;
}

const nothingShown: Shown = { kind: 'known', shown: null, named: false, submissions: [] };

/** True for a class that has just arrived, which so needs no list of submissions. */
const hasSubmittedNothing = (attempts: readonly AttemptRow[]): boolean =>
  attempts.length < attemptsMax && attempts.every(({ submissions }) => submissions === 0);

/** `named` is the submission in the URL. */
export async function selectContext(
  actor: Actor,
  kata: Kata,
  attempt: AttemptDetail | null,
  named: string | string[] | undefined,
): Promise<Context> {
  const attempts = await listKataAttempts(asViewer(actor), kata.slug, attemptsMax);
  const [texts, answer, extraMinutes, conditions] = await Promise.all([
    selectKataTexts(actor, kata.slug),
    named === undefined && hasSubmittedNothing(attempts) ? nothingShown : selectShown(actor, kata.slug, attempt, named),
    selectExtraMinutes(actor, kata),
    selectStartConditions(actor, kata),
  ]);
  const [newest] = attempts;
  // Only now, so that the points are never older than the verdict beside them.
  const [onward, grades] = await Promise.all([selectOnward(actor, kata, newest), listOwnGrades(actor, kata.slug)]);
  const trial = newest?.examKind === 'trial' ? await selectOptionalTried(actor, newest.id) : null;
  const places = await listOwnMemberships(actor.id);
  const isStaff = kata.own?.access === 'staff';
  return {
    texts,
    answer,
    attempts,
    extraMinutes,
    conditions,
    onward,
    grades,
    argumentIsForfeit: await isArgumentForfeit(actor, kata),
    trial,
    teaches: kata.own ? isStaff : needsNoPass(places),
    solutionsOpen: isStaff || !mustPass(kata.slug, places),
    canAsk: await canAsk(asViewer(actor), kata),
  };
}

/** Nothing but the exam's own attempt. A trial shows the same, although it hides no work elsewhere. */
export async function selectExamContext(
  actor: Actor,
  kata: Kata,
  attempt: AttemptDetail,
  named: unknown,
): Promise<Context> {
  const { isTrial, languages } = attempt.exam!;
  const attempts = await listKataAttempts(asViewer(actor), kata.slug, attemptsMax);
  const [texts, answer, conditions] = await Promise.all([
    selectKataTexts(actor, kata.slug),
    hasSubmittedNothing(attempts) ? nothingShown : selectShownIn(actor, attempt, named),
    selectStartConditions(actor, kata),
  ]);
  const grades = isTrial ? [] : await listOwnGrades(actor, kata.slug);
  const offered = languages.filter((language) => conditions.offered.includes(language));
  return {
    texts,
    answer,
    attempts: attempts.filter(({ id }) => id === attempt.id),
    extraMinutes: 0,
    conditions: { lock: null, turn: null, offered, best: offered.length > 0 ? offered : languages, warnings: {} },
    onward: null,
    grades: grades.filter(({ exam }) => exam?.state === 'running'),
    trial: isTrial ? await selectOptionalTried(actor, attempt.id) : null,
    teaches: false,
    solutionsOpen: false,
    canAsk: false,
  };
}
