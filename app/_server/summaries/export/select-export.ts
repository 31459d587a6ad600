/** Exports a cohort's work as a file, for its managers. */
import { encodeText } from '#contract/text/codec.ts';
import { byName, selectOptionalCohort } from '#server/cohorts/cohort/queries.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { readCohortCourse } from '../board/select-board.ts';
import { fileNameOf, type ExportedFile } from './exported-file.ts';
import { formats } from './formats.ts';
import { matrixOf } from './matrix.ts';
import { columnNames, rowsOf, type Table } from './table.ts';
import { attempts, submissions } from './work-tables.ts';

const tables = {
  matrix: async (cohortId: string) => matrixOf(await readCohortCourse(cohortId)),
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
  const text = write(columnNames(table), rowsOf(table, learners, cohortId));
  return { name: fileNameOf(cohort.name, file), type, body: streamOf(text) };
}

/** Pulls the next piece when the stream has room, and stops when the reader disconnects. */
function streamOf(text: AsyncGenerator<string>): ExportedFile['body'] {
  return new ReadableStream({
    async pull(controller) {
      const { done, value } = await text.next();
      if (done) controller.close();
      else controller.enqueue(encodeText(value));
    },
    async cancel() {
      await text.return(undefined);
    },
  });
}
