/** Finds the code that an argument argues about. */
import { seesSubmission } from '../access/content.ts';
import type { Seen, Viewer } from '../access/reader.ts';
import { seesAllWork } from '../access/sharing.ts';
import type { WritingHead } from '../access/visibility.ts';

export type ArgumentCode =
  | { kind: 'passed' | 'latest'; submission: string }
  /** The attempt has no submission. */
  | { kind: 'none' }
  /** A reviewer can read an argument without seeing any other work of its writer. */
  | { kind: 'not-shared' };

/** The last pass in the argument's attempt, or else its last submission. Null for another kind of text. */
export async function selectArgumentCode(
  viewer: Viewer,
  { accountId, kind, attemptId }: Seen<WritingHead>,
): Promise<ArgumentCode | null> {
  if (kind !== 'argument' || attemptId === null) return null;
  const submissions = await viewer.select<{ id: string; outcome: string | null }[]>`
    select id, outcome from "Submission" s where "attemptId" = ${attemptId}::uuid and ${seesSubmission(viewer, accountId)}
    order by "createdAt" desc, id desc`;
  if (submissions.length === 0 && !(await seesAllWork(viewer, accountId))) return { kind: 'not-shared' };
  const pass = submissions.find(({ outcome }) => outcome === 'passed');
  if (pass) return { kind: 'passed', submission: pass.id };
  return submissions[0] ? { kind: 'latest', submission: submissions[0].id } : { kind: 'none' };
}
