/** Reads a cohort's gradebook in a fixed number of queries, and writes it as a file. For the cohort's managers. */
import type { IdStretch } from '#contract/api/paging.ts';
import { now } from '#domain/clock.ts';
import { readFinalGrades } from '#domain/grade/final-grades.ts';
import { readGrades } from '#domain/grade/read-grades.ts';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { hasGrades, readMembers } from '#server/cohorts/cohort/queries.ts';
import { database } from '#server/database.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectCohortKatas } from '../board/cohort-katas.ts';
import { fileNameOf, type ExportedFile } from '../export/exported-file.ts';
import { formats } from '../export/formats.ts';
import { selectOptionalExport } from '../export/select-export.ts';
import type { Gradebook, GradebookRow } from './gradebook.ts';
import { brightspaceCsv, canvasCsv, moodleCsv } from './lms-layouts.ts';
import { pageStudentIds } from './page-students.ts';
import { plainCsv } from './plain.ts';
import { listStudents } from './students.ts';
import { workbookOf, workbookType } from './workbook.ts';

/** For an archived cohort without final grades. A file of empty cells could pass for them. */
export const archived = refused(
  'This cohort is archived, so its grades are hidden. Restore it to export its gradebook.',
);

/** With a `page`, it reads only those rows, in the order of their ids. */
export async function selectGradebook(
  actor: Actor,
  cohortId: string,
  page?: IdStretch,
): Promise<{ kind: 'found'; cohortName: string; gradebook: Gradebook } | Refused> {
  const cohort = await selectManagedCohort(actor, cohortId);
  if (cohort === null) return refused(missing.cohort);
  const among = page && (await pageStudentIds(cohortId, page));
  const people = await readMembers(cohortId, among);
  const ids = [...people.members, ...people.former].filter(hasGrades).map(({ id }) => id);
  const [students, graded] = await Promise.all([
    listStudents({ id: cohortId, ...people }, among),
    cohort.archived ? readFinalGrades(database(), cohortId, ids) : readGrades(database(), cohortId, ids),
  ]);
  if (graded === null) return archived;
  if (page) students.sort((one, other) => (one.id < other.id ? -1 : 1));
  const atMs = 'atMs' in graded ? graded.atMs : now().getTime();
  const rows = students.map((one): GradebookRow => {
    if ('ungraded' in one) return one;
    const learner = graded.learners.get(one.accountId);
    if (learner) return { ...one, left: learner.leftMs !== null, grades: learner.grades };
    // On the earlier terms, sharing ends with archiving, or with leaving between the two reads.
    return cohort.archived ? { ...one, ungraded: 'not shared' } : { ...one, left: true, ungraded: 'left' };
  });
  const { assignments: set, zone } = graded.course;
  const katas = await selectCohortKatas(actor, cohortId, set);
  const assignments = set.map(({ id, kata, title, points }) => ({
    id,
    kata,
    title,
    points,
    kataName: katas.find(kata)?.own?.name,
  }));
  return { kind: 'found', cohortName: cohort.name, gradebook: { assignments, zone, atMs, rows } };
}

const files = {
  'gradebook.xlsx': { type: workbookType, write: workbookOf },
  'gradebook.csv': { type: formats.csv.type, write: plainCsv },
  'gradebook-canvas.csv': { type: formats.csv.type, write: canvasCsv },
  'gradebook-moodle.csv': { type: formats.csv.type, write: moodleCsv },
  'gradebook-brightspace.csv': { type: formats.csv.type, write: brightspaceCsv },
};

export type GradebookFile = keyof typeof files;

export const isGradebookFile = (file: string): file is GradebookFile => Object.hasOwn(files, file);

export async function selectGradebookFile(
  actor: Actor,
  cohortId: string,
  file: GradebookFile,
): Promise<ExportedFile | Refused> {
  const found = await selectGradebook(actor, cohortId);
  if (found.kind === 'refused') return found;
  const { type, write } = files[file];
  return { name: fileNameOf(found.cohortName, file), type, body: new Blob([await write(found.gradebook)]).stream() };
}

/** A gradebook or any other export, by its file's name. */
export const selectCohortFile = (
  actor: Actor,
  cohortId: string,
  file: string,
): Promise<ExportedFile | Refused | null> =>
  isGradebookFile(file) ? selectGradebookFile(actor, cohortId, file) : selectOptionalExport(actor, cohortId, file);
