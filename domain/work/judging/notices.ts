/** What a notice by mail says about a learner's work. It goes to that learner alone, and quotes nothing. */
import type { Unrestricted } from '../access/reader.ts';
import { sharesWork } from '../access/sharing.ts';

export const selectReviewedWriting = ({ database }: Unrestricted, id: string) =>
  database.writing.findUnique({ where: { id }, select: { id: true, kata: true, kind: true } });

/** The submission's kata, if it has unread comments from an open cohort with which its learner still shares their work. */
export async function selectCommentedKata({ database }: Unrestricted, id: string): Promise<string | undefined> {
  const [row] = await database.$queryRaw<{ kata: string }[]>`
    select s.kata from "Submission" s
    join "Conversation" talk on talk."submissionId" = s.id and talk."unreadSince" is not null
    join "Cohort" c on c.id = talk."cohortId" and c."closedAt" is null
    join "Membership" m on m."cohortId" = c.id and m."accountId" = s."accountId" and ${sharesWork}
    where s.id = ${id}::uuid limit 1`;
  return row?.kata;
}
