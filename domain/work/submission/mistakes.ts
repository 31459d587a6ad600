/** The mistakes that a learner beat on their way to a pass. Only the few that a page draws are read with their traces. */
import { addsNoCode } from '#content/attempt/beyond-starter.ts';
import type { Comparison } from '#content/attempt/comparison.ts';
import { isSuccess } from '#content/standing/family-marks.ts';
import type { SubmissionItem, WorkItem } from '#content/standing/work.ts';
import { headlineFromTitle, titleFromId } from '#content/words/verdict-titles.ts';
import { withoutTypesetting } from '#content/words/visible-text.ts';
import { decodeText } from '#contract/text/codec.ts';
import { crashName, type Execution, executionOf, stepName } from '#contract/verdict/execution.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import { showsUnwritten } from '#contract/verdict/lesson.ts';
import { isUnfinished, notStartedId } from '#contract/verdict/stages.ts';
import { asLesson, shortfallOf } from '#contract/verdict/steps.ts';
import { rulesOf, type Verdict, verdictSchema } from '#contract/verdict/verdict.ts';
import { untouched } from '#domain/attempt/untouched.ts';
import { uuids } from '#domain/bulk-sql.ts';
import { readAttemptTexts } from '#domain/kata/read-material.ts';
import { maySeeOldWork } from '../access/hiding.ts';
import { listHidings } from '../access/read-hidings.ts';
import type { Seen, Viewer } from '../access/reader.ts';
import { verdictWithoutTraces } from './comparison.ts';

export interface Mistake {
  /** The id of the submission that first showed it. */
  submission: string;
  /** Its execution's name in the viewer's address. */
  name: string;
  /** Code is in backticks, here and in `cause`. */
  headline: string;
  cause: string | null;
}

export interface Failure {
  id: string;
  /** Its traces may be empty. */
  verdict: Verdict;
  lesson: Comparison['lesson'];
}

/** The database unpacks each verdict whole, so only this many of the latest failures are read. */
const failuresMax = 60;
/** One row of pictures on a laptop. */
const picturesMax = 8;

/** Oldest first, and without hidden work. `work` is the viewer's own, and `attempt` the id of the one that passed. */
export async function listMistakes(
  viewer: Viewer,
  attempt: string,
  work: readonly WorkItem[],
): Promise<Seen<Mistake>[]> {
  const failures = failuresBefore(attempt, work);
  if (failures.length === 0) return [];
  const hidings = await listHidings(viewer);
  const seen = failures.filter(
    (item) => maySeeOldWork(hidings, { kata: item.kata, attempt: item.attempt.id }).kind === 'allowed',
  );
  return seen.length === 0 ? [] : (mistakesIn(await readFailures(viewer, seen.slice(-failuresMax))) as Seen<Mistake>[]);
}

/** Leaves out code that is still the starter's, which is no mistake of the learner's. */
async function readFailures(viewer: Viewer, items: readonly SubmissionItem[]): Promise<Failure[]> {
  const rows = await viewer.select<
    { id: string; source: Uint8Array; verdict: unknown; comparison: Comparison | null }[]
  >`
    select id, source, comparison, ${verdictWithoutTraces} from "Submission"
    where id = any(${uuids(items.map(({ id }) => id))}) and "accountId" = ${viewer.id}::uuid`;
  const texts = await readAttemptTexts(viewer.database, { kata: items[0]!.kata });
  return items.flatMap(({ id, attempt, language }) => {
    const row = rows.find((one) => one.id === id);
    const verdict = verdictSchema.safeParse(row?.verdict).data;
    const starter = untouched(attempt.mode, texts)[language] ?? '';
    if (!row || !verdict || addsNoCode(decodeText(row.source), starter, language)) return [];
    return { id, verdict, lesson: row.comparison?.lesson };
  });
}

export interface PicturedMistake extends Mistake {
  execution: Execution;
}

/** Keeps the latest, because the hardest mistakes come last. */
export async function withPictures(viewer: Viewer, mistakes: readonly Seen<Mistake>[]): Promise<PicturedMistake[]> {
  const shown = mistakes.slice(-picturesMax);
  if (shown.length === 0) return [];
  const rows = await viewer.database.submission.findMany({
    where: { id: { in: shown.map(({ submission }) => submission) } },
    select: { id: true, verdict: true },
  });
  return shown.flatMap((mistake) => {
    const verdict = verdictSchema.safeParse(rows.find(({ id }) => id === mistake.submission)?.verdict).data;
    const execution = verdict && executionOf(verdict, mistake.name);
    return execution ? { ...mistake, execution } : [];
  });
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
export const isCleanRun = (attempt: string, work: readonly WorkItem[]): boolean =>
  wayToPass(attempt, work).every(
    ({ outcome, gainedStep }) => outcome === 'passed' || outcome === 'internal-error' || gainedStep,
  );

/** One per broken rule, or per cause or mistake if the verdict names one, in the order of `failures`. Runtime errors count as one. */
export function mistakesIn(failures: readonly Failure[]): Mistake[] {
  const found = new Map<string, Mistake>();
  for (const failure of failures) {
    const name = openingExecution(failure);
    const words = name === null ? null : mistakeWords(failure.verdict, name);
    if (name === null || words === null) continue;
    const { kind, ...said } = words;
    if (!found.has(kind)) found.set(kind, { submission: failure.id, name, ...said });
  }
  return [...found.values()];
}

/** Mistakes of one `kind` count as one. Null if the verdict has no picture of it. */
function mistakeWords(verdict: Verdict, name: string): ({ kind: string } & Pick<Mistake, 'headline' | 'cause'>) | null {
  const execution = executionOf(verdict, name);
  if (execution?.kind === 'crash') return { kind: crashName, headline: execution.error.split('\n')[0]!, cause: null };
  if (execution?.kind !== 'violation' || execution.violation.invariant === notStartedId) return null;
  const { invariant, headline, cause } = execution.violation;
  const title = rulesOf(verdict)?.find(({ id }) => id === invariant)?.title ?? titleFromId(invariant);
  // No rule's id has a space.
  if (cause?.mistake)
    return { kind: `mistake ${cause.mistake.id}`, headline: withoutTypesetting(cause.headline!), cause: null };
  return {
    kind: cause?.invariant ?? invariant,
    headline: withoutTypesetting(headline ?? headlineFromTitle(title)),
    cause: cause?.headline ?? null,
  };
}

/** The name of the execution that the verdict opened with. Null if it showed only that something was not written yet. */
function openingExecution({ verdict, lesson }: Failure): string | null {
  if (showsUnwritten(verdict, lesson) && !lesson?.writesAhead) return null;
  if (isUnfinished(lesson?.turn ? asLesson(verdict) : verdict)) return null;
  if (lesson?.turn && shortfallOf(verdict)) return stepName;
  return verdict.kind === 'crashed' ? crashName : (leadOf(verdict)?.invariant ?? null);
}
