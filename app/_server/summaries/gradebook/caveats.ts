/** What an instructor should know before they hand the grades in, archive their cohort or restore it. */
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
import { listUnsent } from '../sent-grades/queries.ts';
import { asCohort } from '#server/readers.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { platformRows, type Clash } from './clashes.ts';
import { isGraded, type Gradebook, type GradedRow } from './gradebook.ts';
import { awaitsReview, isStillExamined, lacksOnlyWriting } from './marks.ts';
import { selectGradebookByDate } from './select-gradebook.ts';

export interface Affected {
  name: string;
  /** Empty if the matter concerns no single assignment. */
  titles: string[];
}

/** Each list is by name, and each figure counts people. */
export interface Caveats {
  awaitingVerdict: Affected[];
  hitByError: Affected[];
  stillExamined: Affected[];
  examsOnly: Affected[];
  absent: Affected[];
  awaitingReview: Affected[];
  lackingWriting: Affected[];
  /** Their later work would earn more than their adjusted points. */
  overtaken: Affected[];
  /** They gained points late, and neither a percentage nor an adjustment has reduced those. */
  lateInFull: Affected[];
  /** A platform gets no score for them, but may count that as 0. */
  exempt: Affected[];
  /** Former members in the platforms' files, whom a platform may no longer know. */
  left: Affected[];
  ungraded: number;
  /** Among those in the platforms' files. Empty if the cohort uses no ids at all. */
  withoutId: Affected[];
  /** The platforms' files leave out the people in these three lists. */
  offRoster: Affected[];
  formulaLike: Affected[];
  clashes: Clash[];
}

/** If the cohort `sendsGrades`, nobody uses the platforms' files, so what they would lack does not matter. */
export function exportCaveats({ rows }: Gradebook, sendsGrades = false): Caveats {
  const { included, formulaLike, clashes } = platformRows(sendsGrades ? [] : rows);
  const usesIds = rows.some(({ studentId }) => studentId !== null);
  const graded = rows.filter(isGraded);
  const handedIn = sendsGrades ? graded : included;
  return {
    awaitingVerdict: affectedAmong(graded, ({ pending }) => pending === 'verdict'),
    hitByError: affectedAmong(graded, ({ pending }) => pending === 'our-error'),
    stillExamined: affectedAmong(graded, isStillExamined),
    examsOnly: graded.filter(({ grades }) => grades.some(({ hidden }) => hidden)).map(onlyNamed),
    absent: affectedAmong(
      graded,
      ({ exam, adjusted, exempt }) => exam?.state === 'missed' && adjusted === 'no' && !exempt,
    ),
    awaitingReview: affectedAmong(graded, awaitsReview),
    lackingWriting: affectedAmong(graded, lacksOnlyWriting),
    overtaken: affectedAmong(graded, ({ adjusted }) => adjusted === 'overtaken'),
    lateInFull: affectedAmong(
      graded,
      ({ lateness, late, points, earned }) => lateness === 'late' && !late && earned > 0 && points >= earned,
    ),
    exempt: affectedAmong(handedIn, ({ exempt }) => exempt === true),
    left: handedIn.filter(({ left }) => left).map(onlyNamed),
    ungraded: rows.length - graded.length,
    withoutId: included.filter(({ studentId }) => usesIds && studentId === null).map(onlyNamed),
    offRoster: graded.filter(({ offRoster }) => offRoster).map(onlyNamed),
    formulaLike: formulaLike.map(onlyNamed),
    clashes,
  };
}

const onlyNamed = ({ name }: GradedRow): Affected => ({ name, titles: [] });

const affectedAmong = (rows: readonly GradedRow[], applies: (grade: Grade, row: GradedRow) => boolean): Affected[] =>
  rows
    .map((row) => ({
      name: row.name,
      titles: row.grades.filter((grade) => applies(grade, row)).map(({ title }) => title),
    }))
    .filter(({ titles }) => titles.length > 0);

export interface ArchivePreview {
  kind: 'archive';
  /** How many learners get final grades. */
  kept: number;
  /** Those who gave the earlier consent, who have grades only while the cohort is open. */
  hidden: Affected[];
  awaitingReview: Affected[];
  /** Their clock still runs, or the judge has not finished. */
  awaitingVerdict: Affected[];
  notYetDue: Affected[];
  /** Their cells would stay empty. */
  pending: Affected[];
  /** The names of the platforms that lack some of its zeros or other grades. */
  unsent: string[];
}

export interface RestorePreview {
  kind: 'restore';
  /** From the final points to the live ones. Null if the cohort has no final grades. */
  changes: ChangeGroup[] | null;
}

export type Previewed = ArchivePreview | RestorePreview | Refused;

/** What `archiveCohort` would do to the grades with these arguments. Refuses unless the actor manages the cohort. */
export async function previewArchiving(actor: Actor, cohortId: string, archived: boolean): Promise<Previewed> {
  const cohort = await selectOptionalCohort(actor, cohortId);
  if (cohort === null) return refused(missing.cohort);
  if (cohort.archived === archived)
    return refused(`This cohort has already been ${archived ? 'archived' : 'restored'}. Reload the page.`);
  if (cohort.archived) return previewRestore(cohortId);
  const found = await selectGradebookByDate(actor, cohortId);
  return found.kind === 'refused' ? found : previewArchive(cohort, found.gradebook);
}

async function previewArchive(cohort: CohortDetail, { rows, atMs }: Gradebook): Promise<ArchivePreview> {
  const withEarlierConsent = new Set(cohort.members.filter(({ gradesStay }) => !gradesStay).map(({ id }) => id));
  const graded = rows.filter(isGraded);
  const hidden = graded.filter(
    ({ id, grades }) => withEarlierConsent.has(id) && grades.some((one) => !one.hidden && !one.exam?.attempt),
  );
  const kept = graded.filter(
    ({ id, grades }) => !withEarlierConsent.has(id) || grades.some(({ exam }) => exam?.attempt),
  );
  const unfinished = await readUnfinished(asCohort(cohort.id));
  return {
    kind: 'archive',
    kept: kept.length,
    unsent: await listUnsent(cohort.id),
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
  if (grade.exam || grade.hidden || grade.exempt || grade.state === 'met' || grade.adjusted !== 'no') return false;
  return grade.pending !== undefined || !(isUnopened(grade, atMs) || isPast(grade.closesMs, atMs));
}

async function previewRestore(cohortId: string): Promise<RestorePreview> {
  const final = await readFinalGrades(asCohort(cohortId));
  if (final === null) return { kind: 'restore', changes: null };
  const live = await readGrades(asCohort(cohortId), [...final.learners.keys()]);
  return { kind: 'restore', changes: await nameChanges(database(), cohortId, pointChanges(final, live)) };
}
