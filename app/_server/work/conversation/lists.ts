/** Conversations across a learner's submissions, each list in one statement. */
import { isOwnKata } from '#contract/folder/own-slug.ts';
import type { ConversationPlace, UnreadComment } from '#contract/teaching/conversation.ts';
import { erasedName } from '#domain/erasure/erased-name.ts';
import { hidingOfComments } from '#domain/work/access/hiding.ts';
import { listHidings } from '#domain/work/access/read-hidings.ts';
import { Prisma } from '#prisma/generated/client.ts';
import type { LearnerPlace } from '#server/cohorts/cohort/learner-place.ts';
import { selectKatas } from '#server/cohorts/kata/select-katas.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { openingOf } from './open-requests.ts';
import { placeOf, type StoredPlace } from './stored-place.ts';

const listedMax = 30;

/** Whether `listUnread` could find any, for a statement that a hot route makes anyway. */
export const hasUnread = (accountId: Prisma.Sql): Prisma.Sql => Prisma.sql`exists (
  select from "Conversation" c join "Submission" s on s.id = c."submissionId"
  where c."unreadSince" is not null and s."accountId" = ${accountId})`;

async function withoutHidden<Row extends { kata: string }>(readerId: string, rows: Row[]): Promise<Row[]> {
  const hidings = rows.length === 0 ? [] : await listHidings(asViewer({ id: readerId }));
  return rows.filter(({ kata }) => !hidingOfComments(hidings, kata));
}

type UnreadRow = StoredPlace & Omit<UnreadComment, 'kataTitle' | 'place' | 'opening'> & { text: string };

/** Newest first, without those that are hidden now. Checks no session. */
export async function listUnread(accountId: string): Promise<UnreadComment[]> {
  const rows = await database().$select<UnreadRow[]>`
    select last.id, s.id as submission, s.kata, c.line, c.execution, c.step, last.by, last.text,
      exists (select from "Comment" where "conversationId" = c.id and "authorId" = s."accountId") as asked
    from "Conversation" c join "Submission" s on s.id = c."submissionId"
    cross join lateral (
      select m.id, m.text, m."createdAt", coalesce(a.name, ${erasedName}) as by
      from "Comment" m left join "Account" a on a.id = m."authorId"
      where m."conversationId" = c.id and m."authorId" is distinct from s."accountId"
      order by m."createdAt" desc, m.id desc limit 1
    ) as last
    where c."unreadSince" is not null and s."accountId" = ${accountId}::uuid
    order by last."createdAt" desc, last.id desc
    limit ${listedMax}`;
  const siteHasOwnKatas = rows.some(({ kata }) => isOwnKata(kata));
  const katas = await selectKatas({ id: accountId, operator: false, siteHasOwnKatas });
  return (await withoutHidden(accountId, rows)).map(({ line, execution, step, text, ...row }) => ({
    ...row,
    kataTitle: katas.titleOf(row.kata),
    place: placeOf({ line, execution, step }),
    opening: openingOf(text),
  }));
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

type ListedRow = StoredPlace & Omit<ListedConversation, 'place' | 'opening'> & { text: string };

/**
 * A learner's conversations in one cohort: those that wait, then the newest. `learner` must come from
 * selectOptionalPlace, which checks the policy.
 */
export async function listConversationsOf(actor: Actor, learner: LearnerPlace): Promise<ListedConversation[]> {
  if (!learner.shares) return [];
  const rows = await database().$queryRaw<ListedRow[]>`
    select c.id, s.id as submission, s.kata, c.line, c.execution, c.step, c."waitingSince" is not null as waiting,
      last.text, last."createdAt" as at
    from "Conversation" c join "Submission" s on s.id = c."submissionId"
    cross join lateral (
      select text, "createdAt" from "Comment" where "conversationId" = c.id order by "createdAt" desc, id desc limit 1
    ) as last
    where c."cohortId" = ${learner.cohort.id}::uuid and s."accountId" = ${learner.id}::uuid
    order by waiting desc, at desc, c.id
    limit ${listedMax}`;
  return (await withoutHidden(actor.id, rows)).map(({ line, execution, step, text, ...row }) => ({
    ...row,
    place: placeOf({ line, execution, step }),
    opening: openingOf(text),
  }));
}
