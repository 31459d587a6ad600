/**
 * The structure of an export. A table has one row per piece of work, and a learner who does not share theirs gets one
 * row that says so. Columns keep their names and meanings, because instructors' spreadsheets and scripts depend on
 * them. If a meaning changes, give the column a new name.
 */
import type { Member } from '#server/cohorts/cohort/queries.ts';

/** Dates are written as ISO 8601 in UTC, and null as an empty cell. Columns that end in `_seconds` are durations. */
export type Cell = string | number | boolean | Date | null;

export interface Table<Work> {
  columns: Readonly<Record<string, (work: Work) => Cell>>;
  /** Reads these learners' work by account id, in row order. */
  read(learners: readonly Member[], cohortId: string): Promise<ReadonlyMap<string, readonly Work[]>>;
}

/** The first columns of every table. */
const learnerColumns = {
  /** Stays the same when the name or email changes. */
  account_id: ({ id }) => id,
  name: ({ name }) => name,
  email: ({ email }) => email,
  /** `shared`, `exams only` or `not shared`. In the last case, all later columns are empty. */
  work: ({ shares, examined }) => (shares ? 'shared' : examined ? 'exams only' : 'not shared'),
} satisfies Record<string, (learner: Member) => Cell>;

/** How many learners' work is in memory at a time. Most cohorts fit into one round of queries. */
const batchLearners = 200;

/** A table's header row: the learner's columns, then the table's own. */
export const columnNames = ({ columns }: Pick<Table<never>, 'columns'>): string[] => [
  ...Object.keys(learnerColumns),
  ...Object.keys(columns),
];

const showsWork = ({ shares, examined }: Member): boolean => shares || examined;

/** Yields the rows in batches. Reads work only for those `learners` who show some. */
export async function* rowsOf<Work>(
  table: Table<Work>,
  learners: readonly Member[],
  cohortId: string,
): AsyncGenerator<Cell[][]> {
  const columns = Object.values(table.columns);
  const empty = columns.map(() => null);
  for (let start = 0; start < learners.length; start += batchLearners) {
    const batch = learners.slice(start, start + batchLearners);
    const work = await table.read(batch.filter(showsWork), cohortId);
    yield batch.flatMap((learner) => {
      const cells = Object.values(learnerColumns).map((cellOf) => cellOf(learner));
      if (!showsWork(learner)) return [[...cells, ...empty]];
      return (work.get(learner.id) ?? []).map((one) => [...cells, ...columns.map((cellOf) => cellOf(one))]);
    });
  }
}

/** Rounds to whole seconds. Null stays null, which becomes an empty cell. */
export const secondsOf = (ms: number | null): number | null => (ms === null ? null : Math.round(ms / 1000));
