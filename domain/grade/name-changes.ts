/** Puts names to changes of points, and groups them so that an instructor can read a large cohort's. Checks no policy. */
import { idsByDate } from '#content/course/date-order.ts';
import { visibleText } from '#content/words/visible-text.ts';
import type { ChangeGroup, NamedLearner } from '#contract/teaching/point-changes.ts';
import { uuids, type Reading } from '../bulk-sql.ts';
import { readCourse } from '../course/read-course.ts';
import type { PointChange } from './point-changes.ts';

const byName = new Intl.Collator('en-GB', { sensitivity: 'base', numeric: true });

/** By the assignments' dates, and in each the largest loss first. Removed accounts are left out, as in the gradebook. */
export async function nameChanges(
  reading: Reading,
  cohortId: string,
  changes: readonly PointChange[],
): Promise<ChangeGroup[]> {
  if (changes.length === 0) return [];
  const byAccount = Map.groupBy(changes, ({ accountId }) => accountId);
  const rows = await reading.$queryRaw<NamedLearner[]>`
    select a.id, a.name, m."leftAt" is not null as "left" from "Membership" m join "Account" a on a.id = m."accountId"
    where m."cohortId" = ${cohortId}::uuid and a.id = any(${uuids([...byAccount.keys()])}) and a."removedAt" is null
    order by a.id`;
  const named = rows
    .map((row) => ({ ...row, name: visibleText(row.name) }))
    .toSorted((one, other) => byName.compare(one.name, other.name))
    .flatMap((learner) => byAccount.get(learner.id)!.map((change) => ({ ...change, learner })));
  const byDate = idsByDate(await readCourse(reading, cohortId));
  const inOrder = named.toSorted(
    (one, other) => byDate(one.assignment, other.assignment) || gainOf(one) - gainOf(other),
  );
  return [...Map.groupBy(inOrder, ({ assignment, from, to }) => `${assignment} ${from} ${to}`).values()].map(
    (alike): ChangeGroup => {
      const first = alike[0]!;
      return {
        title: visibleText(first.title),
        from: first.from,
        to: first.to,
        learners: alike.map(({ learner }) => learner),
      };
    },
  );
}

const gainOf = ({ from, to }: PointChange): number => to - from;
