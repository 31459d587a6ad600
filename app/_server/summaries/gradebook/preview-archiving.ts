/** What archiving or restoring a cohort would do to its grades. Changes nothing. */
import type { Grade } from '#content/course/grade.ts';
import { isUnopened, lacksFigure, stillHasTime } from '#content/course/score.ts';
import { isPast } from '#content/course/window.ts';
import type { ChangeGroup } from '#contract/teaching/point-changes.ts';
import { readFinalGrades } from '#domain/grade/final-grades.ts';
import { nameChanges } from '#domain/grade/name-changes.ts';
import { pointChanges } from '#domain/grade/point-changes.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import { readUnfinished } from '#domain/work/standing/verdicts.ts';
import { selectOptionalCohort, type CohortDetail } from '#server/cohorts/cohort/queries.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { affectedAmong, onlyNamed, type Affected } from './caveats.ts';
import { isGraded, type Gradebook } from './gradebook.ts';
import { awaitsReview } from './marks.ts';
import { selectGradebook } from './select-gradebook.ts';

export interface ArchivePreview {
  kind: 'archive';
  /** How many learners get final grades. */
  kept: number;
  /** Those on the earlier terms, who have grades only while the cohort is open. */
  hidden: Affected[];
  awaitingReview: Affected[];
  /** Their clock still runs, or the judge has not finished. */
  awaitingVerdict: Affected[];
  notYetDue: Affected[];
  /** Their cells would stay empty. */
  pending: Affected[];
}

export interface RestorePreview {
  kind: 'restore';
  /** From the final points to the live ones. Null if the cohort has no final grades. */
  changes: ChangeGroup[] | null;
}

export type Previewed = ArchivePreview | RestorePreview | Refused;

/** Takes the arguments of `archiveCohort`. Refuses unless the actor manages the cohort. */
export async function previewArchiving(actor: Actor, cohortId: string, archived: boolean): Promise<Previewed> {
  const cohort = await selectOptionalCohort(actor, cohortId);
  if (cohort === null) return refused(missing.cohort);
  if (cohort.archived === archived)
    return refused(`This cohort has already been ${archived ? 'archived' : 'restored'}. Reload the page.`);
  if (cohort.archived) return previewRestore(cohortId);
  const found = await selectGradebook(actor, cohortId);
  return found.kind === 'refused' ? found : previewArchive(cohort, found.gradebook);
}

async function previewArchive(cohort: CohortDetail, { rows, atMs }: Gradebook): Promise<ArchivePreview> {
  const onEarlierTerms = new Set(cohort.members.filter(({ gradesStay }) => !gradesStay).map(({ id }) => id));
  const graded = rows.filter(isGraded);
  const hidden = graded.filter(
    ({ id, grades }) => onEarlierTerms.has(id) && grades.some((one) => !one.hidden && !one.exam?.attempt),
  );
  const kept = graded.filter(({ id, grades }) => !onEarlierTerms.has(id) || grades.some(({ exam }) => exam?.attempt));
  const unfinished = await readUnfinished(asCohort(cohort.id));
  return {
    kind: 'archive',
    kept: kept.length,
    hidden: hidden.map(onlyNamed),
    awaitingReview: affectedAmong(graded, awaitsReview),
    awaitingVerdict: affectedAmong(
      graded,
      (grade, { id }) => canRise(grade, atMs) && (unfinished.get(id)?.includes(grade.kata) ?? false),
    ),
    pending: affectedAmong(kept, lacksFigure),
    notYetDue: affectedAmong(kept, (grade, { left }) => !left && stillHasTime(grade, atMs)),
  };
}

/** Whether it is homework whose points a verdict could still raise. */
function canRise(grade: Grade, atMs: number): boolean {
  if (grade.exam || grade.hidden || grade.state === 'met' || grade.adjusted !== 'no') return false;
  return grade.pending !== undefined || !(isUnopened(grade, atMs) || isPast(grade.closesMs, atMs));
}

async function previewRestore(cohortId: string): Promise<RestorePreview> {
  const final = await readFinalGrades(asCohort(cohortId));
  if (final === null) return { kind: 'restore', changes: null };
  const live = await readGrades(asCohort(cohortId), [...final.learners.keys()]);
  return { kind: 'restore', changes: await nameChanges(database(), cohortId, pointChanges(final, live)) };
}
