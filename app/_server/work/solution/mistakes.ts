/** Picks the mistakes that a learner beat from the verdicts on their way to a pass. Pure. */
import { startsOver } from '#content/attempt/beyond-starter.ts';
import { isSuccess } from '#content/standing/family-steps.ts';
import type { SubmissionItem, WorkItem } from '#content/standing/work.ts';
import { headlineFromTitle, titleFromId } from '#content/words/verdict-titles.ts';
import { withoutTypesetting } from '#content/words/visible-text.ts';
import { crashName, executionOf, stepName } from '#contract/verdict/execution.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import { lessonOf, showsUnwritten, writesAhead } from '#contract/verdict/lesson.ts';
import { stagesOf } from '#contract/verdict/shown-outcome.ts';
import { isUnfinished, notStartedId } from '#contract/verdict/stages.ts';
import { asLesson, shortfallOf, stepsPassed } from '#contract/verdict/steps.ts';
import { rulesOf, type Verdict } from '#contract/verdict/verdict.ts';

export interface Mistake {
  /** The id of the submission that first showed it. */
  submission: string;
  /** Its execution's name in the viewer's address. */
  name: string;
  /** Code is in backticks, here and in `cause`. */
  headline: string;
  cause: string | null;
}

export interface Try {
  item: SubmissionItem;
  /** Its traces may be empty. */
  verdict: Verdict;
  source: string;
  starter: string;
  /** The source without comments and white space. */
  code: string;
  /** Whether the code is still the starter's. */
  isUntouched: boolean;
}

/** The submissions since the kata's previous pass, up to the attempt's first one. `work` is oldest first. */
function wayToPass(attempt: string, work: readonly WorkItem[]): SubmissionItem[] {
  const submissions = work.filter((item) => item.kind === 'submission');
  const pass = submissions.find((item) => item.attempt.id === attempt && item.outcome === 'passed');
  if (!pass) return [];
  const before = submissions.slice(0, submissions.indexOf(pass)).filter(({ kata }) => kata === pass.kata);
  // A pass of a part beats no mistake in the rest of the kata.
  const covered = before.filter((item) => pass.part === null || item.part === pass.part || isSuccess(item));
  const previous = covered.findLastIndex((item) => isSuccess(item) && (item.part === null || pass.part !== null));
  return covered.slice(previous + 1);
}

/** Those on the way to the attempt's first pass that may show a mistake. */
export const failuresBefore = (attempt: string, work: readonly WorkItem[]): SubmissionItem[] =>
  wayToPass(attempt, work).filter(({ outcome }) => outcome === 'failed' || outcome === 'crashed');

/** Whether nothing failed on that way. Many failures have no picture, so a lack of mistakes to recall proves nothing. */
export function isCleanRun(attempt: string, work: readonly WorkItem[]): boolean {
  const way = wayToPass(attempt, work).filter(({ outcome }) => outcome !== 'passed' && outcome !== 'internal-error');
  // A verdict that gains a step is stored as a failure too.
  return way.every(({ steps }, index) => {
    const before = way[index - 1]?.steps?.passed ?? 0;
    return steps !== undefined && steps.passed > before && !writesAhead(steps.passed, before);
  });
}

/** One per broken rule, or per cause if the verdict names one, in the order of `tries`. Runtime errors count as one. */
export function mistakesIn(tries: readonly Try[]): Mistake[] {
  const found = new Map<string, Mistake>();
  for (const [index, one] of tries.entries()) {
    const name = mistakeNameOf(one, tries.slice(0, index));
    const words = name === null ? null : wordsOf(one.verdict, name);
    if (name === null || words === null) continue;
    const { kind, ...said } = words;
    if (!found.has(kind)) found.set(kind, { submission: one.item.id, name, ...said });
  }
  return [...found.values()];
}

/** Mistakes of one `kind` count as one. Null if the verdict has no picture of it. */
function wordsOf(verdict: Verdict, name: string): ({ kind: string } & Pick<Mistake, 'headline' | 'cause'>) | null {
  const execution = executionOf(verdict, name);
  if (execution?.kind === 'crash') return { kind: crashName, headline: execution.error.split('\n')[0]!, cause: null };
  if (execution?.kind !== 'violation' || execution.violation.invariant === notStartedId) return null;
  const { invariant, headline, cause } = execution.violation;
  const title = rulesOf(verdict)?.find(({ id }) => id === invariant)?.title ?? titleFromId(invariant);
  return {
    kind: cause?.invariant ?? invariant,
    headline: withoutTypesetting(headline ?? headlineFromTitle(title)),
    cause: cause?.headline ?? null,
  };
}

/** The execution that the verdict opened with. Null if it showed only that something was not written yet. */
function mistakeNameOf(one: Try, earlier: readonly Try[]): string | null {
  const { item, verdict, isUntouched } = one;
  if (isUntouched) return null;
  const steps = item.attempt.mode === 'practice' ? stepsPassed(verdict) : null;
  // The lesson needs only the number of its steps, and the verdict's own stays right after its kata has changed.
  const titles = Array<string>(steps?.of ?? 0).fill('');
  const edits = editsBefore(one, earlier);
  const lesson = steps ? lessonOf(verdict, titles, { before: stepsBefore(one, edits.at(-1)), isUntouched }) : undefined;
  const furthest = Math.max(0, ...edits.map((edit) => stepsPassed(edit.verdict)?.passed ?? 0));
  if (showsUnwritten(verdict, lesson) && !(lesson && writesAhead(lesson.passed, furthest))) return null;
  if (isUnfinished(lesson ? asLesson(verdict) : verdict)) return null;
  if (lesson && shortfallOf(verdict)) return stepName;
  return verdict.kind === 'crashed' ? crashName : (leadOf(verdict)?.invariant ?? null);
}

/** The tries with different code that ran the rules, in the same attempt and language. */
const editsBefore = ({ item, code }: Try, earlier: readonly Try[]): Try[] =>
  earlier.filter(
    (one) =>
      one.item.attempt.id === item.attempt.id &&
      one.item.language === item.language &&
      one.code !== code &&
      stagesOf(one.verdict).length > 0,
  );

/** How many steps the `last` edit passed. None if the learner started over. */
function stepsBefore({ item, verdict, source, starter }: Try, last: Try | undefined): number {
  if (!last) return 0;
  const before = stepsPassed(last.verdict)?.passed ?? 0;
  return stepsPassed(verdict)!.passed < before && startsOver(source, last.source, starter, item.language) ? 0 : before;
}
