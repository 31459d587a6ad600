/**
 * Adds the submissions that graded-work.ts skips, for the learners and katas with a regraded result. If a pass falls, any
 * other submission may earn the points, and a result may raise one that earned nothing.
 */
import type { Enrolment } from '#content/course/enrolment.ts';
import { remembered } from '#content/course/remembered.ts';
import type { WorkItem } from '#content/standing/work.ts';
import { Prisma } from '#prisma/generated/client.ts';
import {
  attemptItem,
  attemptItemColumns,
  stageColumns,
  submissionItem,
  submissionItemColumns,
  type AttemptItemRow,
  type SubmissionItemRow,
} from './items.ts';
import { rowsByLearner, type Versions } from './versions.ts';

type Row = SubmissionItemRow & AttemptItemRow;

/** `work` is by account id. It makes no query unless an enrolment has results. */
export async function withRegradedWork(
  work: Map<string, readonly WorkItem[]>,
  versions: Versions,
  enrolled: readonly { enrolments: ReadonlyMap<string, Enrolment> }[],
): Promise<Map<string, readonly WorkItem[]>> {
  const learnersByKata = new Map<string, Set<string>>();
  for (const { enrolments } of enrolled)
    for (const [id, { regraded }] of enrolments)
      for (const { kata } of regraded ?? []) learnersByKata.set(kata, (learnersByKata.get(kata) ?? new Set()).add(id));
  // In a fixed order, so that `merged` knows unchanged work.
  for (const kata of [...learnersByKata.keys()].toSorted()) {
    const byLearner = new Map([...versions.byLearner].filter(([id]) => learnersByKata.get(kata)!.has(id)));
    for (const [id, rows] of await readerOf(kata)({ ...versions, byLearner }))
      work.set(id, merged(work.get(id)!, rows));
  }
  return work;
}

const merged = remembered((work: readonly WorkItem[], rows: readonly Row[]): WorkItem[] => {
  const ids = new Set(rows.map(({ id }) => id));
  return [...rows.map((row) => submissionItem(row, attemptItem(row))), ...work.filter(({ id }) => !ids.has(id))];
});

const readers = new Map<string, ReturnType<typeof rowsByLearner<Row>>>();
const readersMax = 20;

function readerOf(kata: string): ReturnType<typeof rowsByLearner<Row>> {
  if (readers.has(kata)) return readers.get(kata)!;
  if (readers.size === readersMax) readers.delete(readers.keys().next().value!);
  const reader = rowsByLearner<Row>(
    (ids) => Prisma.sql`
      select a."accountId", a.kata, a.incident, ${attemptItemColumns}, ${submissionItemColumns}, ${stageColumns}
      from "Submission" s join "Attempt" a on a.id = s."attemptId" where s."accountId" = any(${ids}) and s.kata = ${kata}`,
  );
  readers.set(kata, reader);
  return reader;
}
