/** Finds the code that an argument argues about. */
import { seesAllWork } from '#domain/work/access/sharing.ts';
import { isSharedWith } from '#domain/work/access/visibility.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { WritingRow } from '../writing/queries.ts';

export type ArgumentCode =
  | { kind: 'passed' | 'latest'; submission: string }
  /** The attempt has no submission. */
  | { kind: 'none' }
  /** A reviewer can read an argument without seeing any other work of its writer. */
  | { kind: 'not-shared' };

/** The last pass in the argument's attempt, or else its last submission. Null for another kind of text. */
export async function selectArgumentCode(
  actor: Actor,
  { kind, attemptId }: Pick<WritingRow, 'kind' | 'attemptId'>,
): Promise<ArgumentCode | null> {
  if (kind !== 'argument' || attemptId === null) return null;
  const viewer = asViewer(actor);
  const { accountId } = await database().attempt.findUniqueOrThrow({ where: { id: attemptId } });
  const submissions = await viewer.select<{ id: string; outcome: string | null }[]>`
    select id, outcome from "Submission" s where "attemptId" = ${attemptId}::uuid and "accountId" <> ${viewer.id}::uuid
      and ${isSharedWith(viewer, accountId, Prisma.sql`s."attemptId"`, Prisma.sql`s."createdAt"`)}
    order by "createdAt" desc, id desc`;
  if (submissions.length === 0 && !(await seesAllWork(viewer, accountId))) return { kind: 'not-shared' };
  const pass = submissions.find(({ outcome }) => outcome === 'passed');
  if (pass) return { kind: 'passed', submission: pass.id };
  return submissions[0] ? { kind: 'latest', submission: submissions[0].id } : { kind: 'none' };
}
