/** Stores a cohort that is ready for archiving. */
import { archiveCohort } from '#server/cohorts/cohort/cohorts.ts';
import { database } from '#server/database.ts';
import { clientOf } from '#server/entrances/api/testing/client.ts';
import { selectGradebookFile } from '../files.ts';
import { etcd, explain, pass, raft, someTerm } from './term.ts';

const newTerms = { gradesStaySince: new Date('2020-01-01') };
export const october = '2020-10-01T10:00:00.000Z';

/** Ada awaits a review. Ben has adjusted points, and until 2098 for Raft. Cy left after a pass. */
export async function someEndOfTerm() {
  const term = await someTerm();
  const { cohortId, instructor } = term;
  const ada = await term.member('Ada', newTerms);
  const ben = await term.member('Ben', newTerms);
  const cy = await term.member('Cy', { ...newTerms, leftAt: new Date('2020-11-01') });
  await pass(ada, raft, october);
  await explain(ada, october);
  await pass(cy, etcd, october);
  const adjustment = { cohortId, accountId: ben.id, reason: 'Ben was ill.', fraction: 0, createdAt: new Date(october) };
  await database().adjustment.createMany({
    data: [
      { ...adjustment, assignment: etcd, points: 2.5, outOf: 5 },
      { ...adjustment, assignment: raft, due: '2098-01-01T12:00' },
    ],
  });
  const api = await clientOf(instructor, 'read');
  return {
    ...term,
    ada,
    ben,
    cy,
    api,
    archive: () => archiveCohort(instructor, cohortId, true),
    restore: () => archiveCohort(instructor, cohortId, false),
    rows: async () =>
      (await api.all(`/cohorts/${cohortId}/gradebook`)).toSorted((one, other) => one.name.localeCompare(other.name)),
    files: () =>
      Promise.all(
        (['', '-canvas', '-moodle', '-brightspace'] as const).map(async (layout) => {
          const file = await selectGradebookFile(instructor, cohortId, `gradebook${layout}.csv`);
          if ('message' in file) throw new Error(file.message);
          return new Response(file.body).text();
        }),
      ),
  };
}
