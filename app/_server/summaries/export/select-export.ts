/** Exports a cohort's work as a file, for its managers. */
import { byName, selectOptionalCohort } from '#server/cohorts/cohort/queries.ts';
import { asCohort } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { readCohortCourse } from '../board/select-board.ts';
import { downloadName, textStream, type ExportedFile } from './exported-file.ts';
import { formats } from './formats.ts';
import { matrixTable } from './matrix.ts';
import { attempts, columnNames, rowBatches, submissions, type Table } from './tables.ts';

const tables = {
  matrix: async (cohortId: string) => matrixTable(await readCohortCourse(cohortId)),
  attempts: async () => attempts,
  submissions: async () => submissions,
};

const fileName = /^(matrix|attempts|submissions)[.](csv|json)$/;

/**
 * `file` is a name such as `matrix.csv` or `submissions.json`. Returns null if there is no such file or the actor does
 * not manage the cohort.
 */
export async function selectOptionalExport(actor: Actor, cohortId: string, file: string): Promise<ExportedFile | null> {
  const [, what, form] = fileName.exec(file) ?? [];
  const cohort = what === undefined ? null : await selectOptionalCohort(actor, cohortId);
  if (cohort === null) return null;
  // The matrix measures every kata and says when a learner was last seen, which a former learner no longer shares.
  const showsKept = what !== 'matrix' && !cohort.archived;
  const former = showsKept ? cohort.former : [];
  const learners = [...cohort.members, ...former]
    .filter(({ role, removed }) => role === 'learner' && !removed)
    // Nobody sees the work of an archived cohort.
    .map((learner) => ({
      ...learner,
      shares: learner.shares && !cohort.archived,
      examined: learner.examined && showsKept,
    }))
    .toSorted((one, other) => byName.compare(one.name, other.name));
  // Each table knows its own row type, and nothing here inspects the rows.
  const table = (await tables[what as keyof typeof tables](cohortId)) as Table<unknown>;
  const { type, write } = formats[form as keyof typeof formats];
  const text = write(columnNames(table), rowBatches(table, learners, asCohort(cohortId)));
  return { name: downloadName(cohort.name, file), type, body: textStream(text) };
}
