/** The conversations on one submission, as a viewer sees them. */
import type { Conversation, Discussion } from '#contract/teaching/conversation.ts';
import { nameOrErased } from '#domain/erasure/erased-name.ts';
import type { ConversationAccess } from '../access/conversations.ts';
import { examBehind, howLong } from '../access/hiding.ts';
import type { Seen, Viewer } from '../access/reader.ts';
import { conversationPlace } from './conversations.ts';

/** Undefined unless an exam hides the comments. */
export const hiddenByExamWords = ({ hiding }: ConversationAccess): string | undefined =>
  hiding && examBehind(hiding) ? `Comments are hidden ${howLong(hiding)}.` : undefined;

/** A learner keeps what was said in cohorts that they have left. An instructor sees only their own cohorts'. */
export async function readDiscussion(viewer: Viewer, access: Seen<ConversationAccess>): Promise<Discussion> {
  const { side, cohorts } = access;
  const conversations = await readConversations(viewer, access);
  if (!access.hiding) return { side, cohorts, conversations, hidden: false };
  const hidden = cohorts.length > 0 || conversations.length > 0;
  return { side, cohorts: [], conversations: [], hidden, examWords: hiddenByExamWords(access) };
}

async function readConversations(
  viewer: Viewer,
  { submission, side, cohorts }: ConversationAccess,
): Promise<Conversation[]> {
  const own = side === 'learner';
  const rows = await viewer.database.conversation.findMany({
    where: { submissionId: submission.id, ...(own ? {} : { cohortId: { in: cohorts.map(({ id }) => id) } }) },
    orderBy: { id: 'asc' },
    include: {
      cohort: { select: { id: true, name: true } },
      comments: { orderBy: oldestFirst, include: { author: { select: { name: true } } } },
    },
  });
  return rows.map((row) => ({
    id: row.id,
    place: conversationPlace(row),
    cohort: row.cohort,
    waiting: row.waitingSince !== null,
    unread: own && row.unreadSince !== null,
    comments: row.comments.map(({ id, author, authorId, text, createdAt }) => ({
      id,
      by: nameOrErased(author),
      side: authorId === submission.accountId ? 'learner' : 'instructor',
      text,
      at: createdAt.getTime(),
    })),
  }));
}

export const oldestFirst = [{ createdAt: 'asc' as const }, { id: 'asc' as const }];

/** Changes whenever the reader's discussion does. It reads no comment's text, because nobody can edit one. */
export async function readDiscussionVersion(viewer: Viewer, access: Seen<ConversationAccess>): Promise<string> {
  const rows = await viewer.database.$queryRaw`
    select sum(hashtextextended((c.id, c."waitingSince", c."unreadSince", cohort.name, m.id, a.name)::text, 0))::text
    from "Conversation" c join "Cohort" cohort on cohort.id = c."cohortId"
      left join "Comment" m on m."conversationId" = c.id left join "Account" a on a.id = m."authorId"
    where c."submissionId" = ${access.submission.id}::uuid`;
  return JSON.stringify([access, rows]);
}
