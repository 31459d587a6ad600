/** Which versions gave an assignment's points, and how far its regrade has got. */
import type { Assignment, Course } from '#content/course/course.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import type { ChangeGroup } from '#contract/teaching/point-changes.ts';
import { nameChanges } from '#domain/grade/name-changes.ts';
import { readDescription } from '#domain/kata/read-description.ts';
import { previewRegrade, versionIn, type Outlook } from '#domain/work/regrade/assignment/regrades.ts';
import { countUnjudged } from '#domain/work/regrade/assignment/results.ts';
import { countByVersion, readDeciding, type VersionCount } from '#domain/work/standing/verdicts.ts';
import type { AssignmentRegrade, KataTask } from '#prisma/generated/client.ts';
import { isOutdated } from '#server/cohorts/regrade/regrade.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import type { Result } from './results.ts';

export interface ExcludableRule {
  id: string;
  /** Code is in backticks. */
  title: string;
  /** The oldest version that gave points, if it lacks this rule. */
  lackedBy: number | null;
}

interface Terms {
  /** Undefined for a kata of ours. */
  version: number | undefined;
  /** The ids of the rules that it leaves out. */
  excluded: readonly string[];
  unjudged: Awaited<ReturnType<typeof countUnjudged>>;
}

interface Outcome {
  /** What its gains change, and what its losses then take away. */
  moved: ChangeGroup[];
  /** The rules behind the losses. */
  causes: { title: string; learners: number }[];
  /** In how many grades the work would earn other points, but the instructor's stand. */
  adjusted: number;
}

export type Proposal = Terms & { id: string } & (
    | ({ kind: 'judging' } & Pick<KataTask, 'state' | 'stepsDone' | 'steps'>)
    | { kind: 'outdated' | 'failed' }
    | ({ kind: 'judged' } & Outcome)
  );

export interface Regrading {
  /** Only own katas have versions. */
  versions: readonly VersionCount[];
  rules: readonly ExcludableRule[];
  applied: (Terms & { atMs: number; withLosses: boolean }) | null;
  /** Null for an assistant, too. */
  proposal: Proposal | null;
}

interface Subject {
  cohort: { id: string; leads: boolean };
  course: Course;
  assignment: Assignment;
}

/** Null for an assignment without code. Checks no policy. */
export async function readRegrading(subject: Subject, results: readonly Result[]): Promise<Regrading | null> {
  const { cohort, assignment } = subject;
  if (assignment.definition.languages.length === 0) return null;
  const regrades = await database().assignmentRegrade.findMany({
    where: { cohortId: cohort.id, assignment: assignment.id, state: { not: 'replaced' } },
    include: { task: { select: { state: true, stepsDone: true, steps: true, outcome: true } } },
  });
  const applied = regrades.find(({ state }) => state === 'applied');
  const proposed = regrades.find(({ state }) => state === 'proposed');
  const versions = await readVersionCounts(subject, results);
  return {
    versions,
    rules: await listRules(assignment, versions),
    applied: applied
      ? { ...(await readTerms(applied)), atMs: applied.appliedAt!.getTime(), withLosses: applied.withLosses }
      : null,
    proposal: proposed && cohort.leads ? await readProposal(subject, proposed, proposed.task!) : null,
  };
}

async function readVersionCounts({ cohort, assignment }: Subject, results: readonly Result[]): Promise<VersionCount[]> {
  // Any exam may have a sitting on an own kata.
  if (!isOwnKata(assignment.kata) && !assignment.supervised) return [];
  const deciding = await readDeciding(asCohort(cohort.id), assignment, results, { passFirst: true });
  return countByVersion(asCohort(cohort.id), assignment, [...deciding.values()]);
}

async function listRules(
  { kata, definition }: Assignment,
  versions: readonly VersionCount[],
): Promise<ExcludableRule[]> {
  if (!definition.own) return [];
  const oldest = versions.find(({ otherKata }) => otherKata === null)?.version ?? definition.own.version;
  const newest = await readDescription(database(), kata, definition.own.version);
  const earlier = await readDescription(database(), kata, oldest);
  return Object.entries(newest?.rules ?? {}).map(([id, { title }]) => ({
    id,
    title,
    lackedBy: earlier && !Object.hasOwn(earlier.rules, id) ? oldest : null,
  }));
}

const readTerms = async (regrade: AssignmentRegrade): Promise<Terms> => ({
  version: versionIn(regrade, regrade.kata),
  excluded: regrade.excluded,
  unjudged: await countUnjudged(asCohort(regrade.cohortId), regrade.id),
});

async function readProposal(
  { cohort, course }: Subject,
  regrade: AssignmentRegrade,
  { outcome, ...task }: Pick<KataTask, 'state' | 'stepsDone' | 'steps' | 'outcome'>,
): Promise<Proposal> {
  const reader = asCohort(cohort.id);
  const terms = { id: regrade.id, ...(await readTerms(regrade)) };
  if (await isOutdated(reader, regrade)) return { ...terms, kind: 'outdated' };
  if (task.state !== 'done') return { ...terms, kind: 'judging', ...task };
  if (outcome !== 'judged') return { ...terms, kind: 'failed' };
  const { outlooks } = await previewRegrade(reader, course, regrade);
  return { ...terms, kind: 'judged', ...(await outcomeOf(cohort.id, outlooks)) };
}

async function outcomeOf(cohortId: string, outlooks: readonly Outlook[]): Promise<Outcome> {
  const changes = outlooks.flatMap(({ accountId, present, gains, both }) => {
    const { assignment, kata, title } = present;
    const about = { accountId, assignment, kata, title };
    return [
      { ...about, from: present.points, to: gains.points },
      { ...about, from: gains.points, to: both.points },
    ];
  });
  const titles = outlooks.flatMap(({ gains, both }) => (both.points < gains.points && both.regraded?.ruleTitle) || []);
  return {
    moved: await nameChanges(
      database(),
      cohortId,
      changes.filter(({ from, to }) => from !== to),
    ),
    causes: [...Map.groupBy(titles, (title) => title)]
      .map(([title, { length }]) => ({ title, learners: length }))
      .toSorted((one, other) => other.learners - one.learners),
    adjusted: outlooks.filter(({ present }) => present.adjusted !== 'no').length,
  };
}
