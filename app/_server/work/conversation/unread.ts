/** The comments that a learner has yet to read, with their katas' titles. */
import { isOwnKata } from '#contract/folder/own-slug.ts';
import type { UnreadComment } from '#contract/teaching/conversation.ts';
import { listUnreadComments } from '#domain/work/conversation/conversations.ts';
import { selectKatas } from '#server/cohorts/kata/select-katas.ts';
import { asViewer } from '#server/readers.ts';

export async function listUnread(id: string): Promise<UnreadComment[]> {
  const rows = await listUnreadComments(asViewer({ id }));
  const katas = await selectKatas({ id, operator: false, siteHasOwnKatas: rows.some(({ kata }) => isOwnKata(kata)) });
  return rows.map((row) => ({ ...row, kataTitle: katas.titleOf(row.kata) }));
}
