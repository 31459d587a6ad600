/** Applies regrades, and keeps its own account of them, so that a test can say what an assignment should count. */
import type { SubmissionItem, WorkItem } from '#content/standing/work.ts';
import { stagesOf } from '#contract/verdict/shown-outcome.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { storeRegrade } from '#domain/work/regrade/testing/store-regrade.ts';
import { database } from '#server/database.ts';

type Subject = Parameters<typeof storeRegrade>[1];
type Result = Pick<SubmissionItem, 'outcome' | 'held'>;

const applied: (Subject & { verdicts: Record<string, Verdict>; apply: 'gains' | 'both' })[] = [];

export async function regradeWith(
  subject: Subject,
  verdicts: Record<string, Verdict>,
  apply: 'gains' | 'both',
): Promise<void> {
  await storeRegrade(database(), subject, verdicts, apply);
  applied.push({ ...subject, verdicts, apply });
}

/** Every stage that holds must come before the first that does not. */
const resultIn = (verdict: Verdict): Result => ({
  outcome: verdict.kind,
  held: stagesOf(verdict).filter(({ outcome }) => outcome === 'held').length,
});

const rank = ({ outcome, held = 0 }: Result): number =>
  outcome === 'passed' ? Infinity : outcome === 'queued' ? -1 : held;

/** The work with the results that one assignment counts. A learner who gave up before their first pass is forgiven. */
export function regradedIn(cohortId: string, assignment: string, work: readonly WorkItem[]): WorkItem[] {
  const own = applied.filter((one) => one.cohortId === cohortId && one.assignment === assignment);
  const present = work.map((item) =>
    own.reduce((was, { verdicts, apply }) => {
      const verdict = verdicts[item.id];
      if (verdict === undefined || was.kind !== 'submission') return was;
      return apply === 'both' || rank(resultIn(verdict)) >= rank(was) ? { ...was, ...resultIn(verdict) } : was;
    }, item),
  );
  const hasPass = (items: readonly WorkItem[], id: string): boolean =>
    items.some((one) => one.kind === 'submission' && one.attempt.id === id && one.outcome === 'passed');
  return present.map((item) => {
    const { attempt } = item;
    const isForgiven = attempt?.end === 'abandoned' && hasPass(present, attempt.id) && !hasPass(work, attempt.id);
    return isForgiven ? { ...item, attempt: { ...attempt, end: 'handed-in' } } : item;
  });
}
