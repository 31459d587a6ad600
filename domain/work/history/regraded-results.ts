/** What assignments' regrades made of one submission, if that differs from its verdict. */
import { replacesVerdict, type RegradedResult } from '#content/course/regraded.ts';
import { maySeeRules } from '../access/hiding.ts';
import { listHidings } from '../access/read-hidings.ts';
import type { Seen, Viewer } from '../access/reader.ts';
import { isManagedBy } from '../access/sharing.ts';
import { judgedAs } from '../regrade/assignment/results.ts';
import type { SubmissionDetail } from '../submission/submission.ts';

export interface AssignmentResult extends Pick<
  RegradedResult,
  'outcome' | 'held' | 'effect' | 'version' | 'ruleTitle'
> {
  id: string;
  /** The assignment's. Null under the earlier rules. */
  title: string | null;
  /** Whether its stages earn points. */
  partial: boolean;
  /** What happened, in the verdict's words. */
  message: string | null;
  /** How many rules the regrade left out. */
  excluded: number;
}

/** An instructor sees only their own cohorts' results. */
export async function listRegradedResults(
  viewer: Viewer,
  submission: Seen<SubmissionDetail>,
): Promise<AssignmentResult[]> {
  const { id, owner, kata, state, attempt } = submission;
  if (state.kind !== 'done') return [];
  const rows = await viewer.database.$queryRaw<AssignmentResult[]>`
    select "regradeId" as id, a.title, coalesce(a.partial, false) as partial, outcome, held, effect::text, version,
      "ruleTitle", message, case when r.kata = ${kata} then cardinality(r.excluded) else 0 end as excluded
    from "RegradeResult" m join "AssignmentRegrade" r on r.id = "regradeId"
    left join "Assignment" a on (a."cohortId", a.id) = (m."cohortId", m.assignment)
    where "submissionId" = ${id}::uuid and effect <> 'same' and a."isSet" is not false
      and (${viewer.id === owner} or ${isManagedBy(viewer)})
    order by "regradeId"`;
  const differing = rows.filter((row) => replacesVerdict(row, judgedAs(kata, state.verdict)));
  if (differing.length === 0) return [];
  const showsRules = maySeeRules(await listHidings(viewer), { kata, attemptId: attempt.id }).kind === 'allowed';
  return showsRules ? differing : differing.map((row) => ({ ...row, ruleTitle: null, message: null }));
}
