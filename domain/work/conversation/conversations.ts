/** Conversations across submissions: a learner's unread ones, and those that a cohort's instructors see. */
import { visibleText } from '#content/words/visible-text.ts';
import { placePath, type ConversationPlace, type UnreadComment } from '#contract/teaching/conversation.ts';
import { wellFormed } from '#contract/text/sanitise.ts';
import { erasedName } from '#domain/erasure/erased-name.ts';
import { tell } from '#domain/queue.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { seesSubmission } from '../access/content.ts';
import { hidingOfAll, hidingOfComments } from '../access/hiding.ts';
import { listHidings } from '../access/read-hidings.ts';
import type { CohortReader, Viewer } from '../access/reader.ts';
import { isManagedBy, sharesWork, sharingIds } from '../access/sharing.ts';

/** A place as a conversation's row holds it. */
export interface StoredPlace {
  line: number | null;
  execution: string | null;
  step: number | null;
}

export const conversationPlace = ({ line, execution, step }: StoredPlace): ConversationPlace =>
  execution === null ? { kind: 'line', line: line ?? 1 } : { kind: 'step', execution, step: step ?? 0 };

export const storedPlace = (place: ConversationPlace): StoredPlace =>
  place.kind === 'line'
    ? { line: place.line, execution: null, step: null }
    : { line: null, execution: place.execution, step: place.step };

const listedMax = 30;
const openingLength = 140;

/** The start of a comment in one line, made safe to show. */
const opening = (text: string): string => wellFormed(visibleText(text).replaceAll(/\s+/g, ' '), openingLength);

type Row<Listed> = StoredPlace & Omit<Listed, 'place' | 'opening'> & { kata: string; text: string };

/** Leaves out the conversations that a hiding closes. */
async function listed<Listed>(viewer: Viewer, rows: Row<Listed>[]) {
  const hidings = rows.length === 0 ? [] : await listHidings(viewer);
  return rows
    .filter(({ kata }) => !hidingOfComments(hidings, kata))
    .map(({ line, execution, step, text, ...row }) => ({
      ...row,
      place: conversationPlace({ line, execution, step }),
      opening: opening(text),
    }));
}

/** Whether `listUnreadComments` could find any, for a statement that a hot route makes anyway. */
export const hasUnread = (accountId: Prisma.Sql): Prisma.Sql => Prisma.sql`exists (
  select from "Conversation" c join "Submission" s on s.id = c."submissionId"
  where c."unreadSince" is not null and s."accountId" = ${accountId})`;

export type Unread = Omit<UnreadComment, 'kataTitle'>;

/** Newest first. */
export async function listUnreadComments(viewer: Viewer): Promise<Unread[]> {
  const rows = await viewer.select<Row<Unread>[]>`
    select last.id, s.id as submission, s.kata, c.line, c.execution, c.step, last.by, last.text,
      exists (select from "Comment" where "conversationId" = c.id and "authorId" = s."accountId") as asked
    from "Conversation" c join "Submission" s on s.id = c."submissionId"
    cross join lateral (
      select m.id, m.text, m."createdAt", coalesce(a.name, ${erasedName}) as by
      from "Comment" m left join "Account" a on a.id = m."authorId"
      where m."conversationId" = c.id and m."authorId" is distinct from s."accountId"
      order by m."createdAt" desc, m.id desc limit 1
    ) as last
    where c."unreadSince" is not null and s."accountId" = ${viewer.id}::uuid
    order by last."createdAt" desc, last.id desc
    limit ${listedMax}`;
  return listed(viewer, rows);
}

export interface ListedConversation {
  id: string;
  submission: string;
  kata: string;
  place: ConversationPlace;
  waiting: boolean;
  /** The start of its last comment, safe to show. */
  opening: string;
  at: Date;
}

/** Those in one cohort of a learner who shares their work with the viewer there: those that wait, then the newest. */
export async function listConversations(
  viewer: Viewer,
  cohortId: string,
  learnerId: string,
): Promise<ListedConversation[]> {
  const rows = await viewer.select<Row<ListedConversation>[]>`
    select c.id, s.id as submission, s.kata, c.line, c.execution, c.step, c."waitingSince" is not null as waiting,
      last.text, last."createdAt" as at
    from "Conversation" c join "Submission" s on s.id = c."submissionId"
    cross join lateral (
      select text, "createdAt" from "Comment" where "conversationId" = c.id order by "createdAt" desc, id desc limit 1
    ) as last
    where c."cohortId" = ${cohortId}::uuid and s."accountId" = ${learnerId}::uuid and ${seesSubmission(viewer, learnerId)} and exists (
      select from "Membership" m where m."cohortId" = c."cohortId" and m."accountId" = s."accountId" and ${sharesWork}
        and (m."accountId" = ${viewer.id}::uuid or ${isManagedBy(viewer)}))
    order by waiting desc, at desc, c.id
    limit ${listedMax}`;
  return listed(viewer, rows);
}

export interface OpenRequest {
  /** The conversation's id. */
  id: string;
  accountId: string;
  kata: string;
  since: Date;
  /** The start of the first comment that waits, in one line. It is safe to show, within `bdi`. */
  question: string;
  /** Where an instructor answers. */
  href: string;
}

type RequestRow = StoredPlace & Omit<OpenRequest, 'question' | 'href'> & { submissionId: string; text: string | null };

/** The requests for help that wait for a cohort's instructors, oldest first. */
export async function listOpenRequests(viewer: Viewer, cohort: CohortReader): Promise<OpenRequest[]> {
  // An instructor may be a learner too, and reads no comment during their own attempt from memory.
  const isHidden = hidingOfAll(await listHidings(viewer)) !== undefined;
  const rows = await cohort.select<RequestRow[]>`
    select c.id, c."submissionId", c.line, c.execution, c.step, c."waitingSince" as since, s."accountId", s.kata, (
      select text from "Comment" where "conversationId" = c.id and "createdAt" >= c."waitingSince"
      order by "createdAt", id limit 1)
    from "Conversation" c join "Submission" s on s.id = c."submissionId"
    where c."cohortId" = ${cohort.id}::uuid and c."waitingSince" is not null and s."accountId" in (${sharingIds(cohort)})
      and ${seesSubmission(cohort)}
    order by c."waitingSince", c.id`;
  return rows.flatMap(({ line, execution, step, text, submissionId, ...row }) =>
    text === null
      ? []
      : {
          ...row,
          question: isHidden ? '…' : opening(text),
          href: placePath(submissionId, conversationPlace({ line, execution, step })),
        },
  );
}

/** How many of the learner's other requests wait in a cohort. Call it under the lock of `changeDiscussion`. */
export const countWaitingRequests = (
  transaction: Prisma.TransactionClient,
  { cohortId, accountId, except }: { cohortId: string; accountId: string; except?: string },
): Promise<number> =>
  transaction.conversation.count({
    where: { cohortId, id: { not: except }, submission: { accountId }, waitingSince: { not: null } },
  });

/** An attempt in overtime has ended, so its page hears of a change at its next heartbeat. */
export async function tellOpenAttempts(transaction: Prisma.TransactionClient, accountId: string): Promise<void> {
  const open = await transaction.attempt.findMany({ where: { accountId, endedAt: null }, select: { id: true } });
  for (const { id } of open) await tell(transaction, { kind: 'attempt', id });
}
