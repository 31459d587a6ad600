/** How an assignment's regrade changes the work that this one assignment sees. Verdicts themselves stay. Pure. */
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { SubmissionItem, WorkItem } from '../standing/work.ts';
import { remembered } from './remembered.ts';

/** What a regrade made of a submission, if that differs from its verdict. */
export interface RegradedResult {
  assignment: string;
  submission: string;
  kata: string;
  outcome: Exclude<Verdict['kind'], 'internal-error'>;
  /** How many stages of a failure earn their share. */
  held: number;
  /** One that `raises` gives way if the verdict later comes to earn more, as after `npm run regrade`. */
  effect: 'raises' | 'lowers';
  /** The version that judged it. Null for a kata of ours. */
  version: number | null;
  /** The title of the rule that it breaks, if it `lowers`. Code is in backticks. */
  ruleTitle: string | null;
}

/** Why a grade differs from what its verdicts earn. */
export interface Regraded extends Pick<RegradedResult, 'submission' | 'kata' | 'version' | 'ruleTitle'> {
  /** What the verdicts earn. */
  from: number;
}

export type Judged = Pick<SubmissionItem, 'outcome' | 'held'>;

/** Orders results by what they can earn. Any verdict comes after none. */
export function rankOf({ outcome, held = 0 }: Judged): number {
  if (outcome === 'passed') return Infinity;
  return outcome === 'queued' || outcome === 'running' || outcome === 'internal-error' ? -1 : held;
}

export const replacesVerdict = (result: Judged & Pick<RegradedResult, 'effect'>, verdict: Judged): boolean =>
  result.effect === 'lowers' || rankOf(result) > rankOf(verdict);

interface Earning {
  assignment: string;
  earned: number;
  shares: { submission: string | null } | null;
  exam?: { submission: string | null } | undefined;
  regraded?: Regraded | undefined;
}

/** `gradeAll` gives one grade per assignment for some work. Each regraded assignment takes its own from its own view. */
export function withRegrades<Grade extends Earning>(
  work: readonly WorkItem[],
  results: readonly RegradedResult[] | undefined,
  gradeAll: (work: readonly WorkItem[]) => Grade[],
): Grade[] {
  const grades = gradeAll(work);
  if (!results?.length) return grades;
  const views = regradedViews(work, JSON.stringify(results));
  return grades.map((plain, index) => {
    const view = views.get(plain.assignment);
    if (view === undefined) return plain;
    const grade = gradeAll(view.work)[index]!;
    return grade.earned === plain.earned ? grade : { ...grade, regraded: reasonFor(plain, grade, view.results) };
  });
}

/** The results come as JSON, because `remembered` compares its arguments by identity. */
const regradedViews = remembered((work: readonly WorkItem[], json: string) => {
  const byAssignment = Map.groupBy(JSON.parse(json) as RegradedResult[], ({ assignment }) => assignment);
  return new Map([...byAssignment].map(([id, results]) => [id, { results, work: regradedWork(work, results) }]));
});

function regradedWork(work: readonly WorkItem[], results: readonly RegradedResult[]): WorkItem[] {
  const bySubmission = new Map(results.map((result) => [result.submission, result]));
  const passesIn = (items: readonly WorkItem[]): Set<string> =>
    new Set(items.flatMap((item) => (item.kind === 'submission' && item.outcome === 'passed' ? item.attempt.id : [])));
  const judged = work.map((item) => {
    const result = bySubmission.get(item.id);
    if (item.kind !== 'submission' || !result || !replacesVerdict(result, item)) return item;
    return { ...item, outcome: result.outcome, held: result.held };
  });
  // A learner gave such an attempt up because we said that it had not passed, so it counts as submitted.
  const misled = passesIn(judged).difference(passesIn(work));
  return judged.map((item) =>
    item.attempt?.end === 'abandoned' && item.attempt.mode !== 'practice' && misled.has(item.attempt.id)
      ? { ...item, attempt: { ...item.attempt, end: 'handed-in' } }
      : item,
  );
}

/** A loss names the submission that had earned the points, and a gain the one that earns them now. */
function reasonFor(plain: Earning, grade: Earning, results: readonly RegradedResult[]): Regraded {
  const isLoss = grade.earned < plain.earned;
  const { exam, shares } = isLoss ? plain : grade;
  const alike = results.filter(({ effect }) => effect === (isLoss ? 'lowers' : 'raises'));
  const named = results.find(({ submission }) => submission === (exam ?? shares)?.submission);
  const { submission, kata, version, ruleTitle } =
    named ?? alike.find(({ outcome }) => outcome === 'passed') ?? alike.at(-1) ?? results[0]!;
  return { from: plain.earned, submission, kata, version, ruleTitle };
}
