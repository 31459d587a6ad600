/** What a verdict means after the one before it. Only this file decides whether a submission gained a step. Pure. */
import type { Language } from '#contract/language/languages.ts';
import { baselineSchema, type Change, changesSince } from '#contract/verdict/change.ts';
import { currentStep, type Lesson, lessonTurn, type Turn } from '#contract/verdict/lesson.ts';
import { failsAtStep, stepsPassed } from '#contract/verdict/steps.ts';
import type { StageResult, StepChecks, Verdict } from '#contract/verdict/verdict.ts';
import { addsNoCode, bareCode, startsOver } from './beyond-starter.ts';

/** Stored with the submission. It has distances and no step's number, because an own kata's steps may move. */
export interface Comparison {
  changes: Change[];
  /** Only in practice, and unless every step passes. */
  lesson?: {
    turn: Turn | undefined;
    /** How many more steps pass than before. Negative after a loss. */
    gain: number;
    /**
     * As `gain`, but counted from the step being written, which no failure moves back. It is negative for as long as an
     * earlier step fails. Older comparisons lack it, and their `gain` stands in.
     */
    advance?: number;
    /** How many more passed at the learner's best, even before they started over. Only `writesAhead` needs it. */
    behind: number;
    /** The learner got so far at once that they have probably written the next step too. */
    writesAhead: boolean;
  };
}

/** Code in a lesson. */
export interface Written {
  language: Language;
  starter: string;
  source: string;
  /** Null if the previous verdict belongs to another attempt, or if there is none. */
  previousSource: string | null;
}

/** The last verdict that ran the rules, in the same language. Only a lesson looks beyond its attempt. */
export interface Previous {
  kind: Verdict['kind'];
  stages: StageResult[] | null;
  /** Only in practice. */
  steps: StepChecks | null;
  comparison: Comparison | null;
}

/** How many steps past their furthest a learner must get at once to write ahead. */
const aheadSteps = 3;

/** `written` is undefined outside a lesson. `previous` also has the fields of a `Baseline`. */
export function compareVerdicts(verdict: Verdict, previous: Previous | null, written?: Written): Comparison {
  const changes = changesSince(baselineSchema.safeParse(previous).data, verdict);
  // The failure that a new step ends may never have been shown as a mistake.
  const gains = changes.filter(({ kind }) => kind === 'gained');
  const steps = stepsPassed(verdict);
  if (!written || !steps) return { changes: previous?.steps && verdict.kind === 'passed' ? gains : changes };

  const { language, starter, source, previousSource } = written;
  const { passed, of } = steps;
  const isEdit = previousSource !== null;
  const last = isEdit && previous?.kind === 'passed' ? of : ((previous && stepsPassed(previous)?.passed) ?? 0);
  const told = previous?.comparison;
  // Submitting again, or with other comments, must not make an unwritten step look tried.
  if (isEdit && told?.lesson && passed === last && bareCode(source, language) === bareCode(previousSource, language))
    return told;

  const writing = currentStep({ passed: last, of }, told?.lesson ? storedAdvance(told.lesson) : 0);
  const beginsAgain = !isEdit || (passed < writing && startsOver(source, previousSource, starter, language));
  const advance = beginsAgain ? passed : passed - writing;
  const isRestart = isEdit && beginsAgain && passed < last;
  const before = isEdit && !isRestart ? last : 0;
  const furthest = last + (told?.lesson?.behind ?? 0);
  const found = lessonTurn(verdict, { before, isUntouched: addsNoCode(source, starter, language) });
  // An edit that only mends what had passed before gains nothing, and what still fails is a mistake.
  const turn = found === 'gained' && advance <= 0 && failsAtStep(verdict) ? 'tried' : found;
  const behind = Math.max(0, furthest - passed);
  const lesson = { turn, gain: passed - before, advance, behind, writesAhead: passed - furthest >= aheadSteps };
  return { lesson, changes: !isEdit || isRestart ? [] : turn === 'gained' ? gains : changes };
}

const storedAdvance = ({ advance, gain }: NonNullable<Comparison['lesson']>): number => advance ?? gain;

/**
 * Whether a lesson may name a mistake that this step teaches, counted from 1. An unwritten step's failure is no mistake,
 * and its learner should get to discover it. Outside a lesson, any may be named.
 */
export function mayNameMistake(verdict: Verdict, { lesson }: Comparison, step = 1): boolean {
  const steps = stepsPassed(verdict);
  if (!lesson || !steps) return true;
  const advance = storedAdvance(lesson);
  const current = currentStep(steps, advance) + 1;
  // Such a learner may have written any step, or have stopped just before the current one.
  if (lesson.writesAhead) return step !== current;
  const isUnwritten = advance > 0 || (advance === 0 && lesson.turn === 'untried');
  return !isUnwritten && step <= current;
}

/** Whether the verdict fails only because the step after a new one is unwritten, which is no mistake. */
export const gainedStep = ({ lesson }: Comparison): boolean => lesson?.turn === 'gained' && !lesson.writesAhead;

/** Undefined if the verdict counts other steps than `titles`, or if its news is a mistake in a later step. */
export function shownLesson(verdict: Verdict, { lesson }: Comparison, titles: string[]): Lesson | undefined {
  const steps = stepsPassed(verdict);
  if (!lesson?.turn || steps?.of !== titles.length) return undefined;
  const { passed } = steps;
  const advance = storedAdvance(lesson);
  const current = currentStep(steps, advance);
  const place = { before: Math.max(0, current - Math.max(0, advance)), current, passed, titles };
  // A new version may have removed the very steps that were gained.
  if (advance > 0) return { ...place, turn: passed === 0 ? 'untried' : 'gained' };
  // The stored turn may be `gained` here, if the edit only mended steps that had passed before.
  const isUntried = advance === 0 && (lesson.turn === 'untried' || !failsAtStep(verdict));
  return { ...place, turn: isUntried ? 'untried' : 'tried' };
}
