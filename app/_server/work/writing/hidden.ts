/** Writings and their keys are hidden with their kata's other work. */
import { isUuid } from '#domain/uuid.ts';
import { maySeeOldWork, type Hiding } from '#domain/work/access/hiding.ts';
import { selectDueExam } from '#domain/work/access/read-hidings.ts';
import { sharingOfWriting } from '#domain/work/access/visibility.ts';
import type { Writing } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { seesWriting } from './sees-writing.ts';

export const isHidden = (
  { kata, attemptId }: Pick<Writing, 'kata' | 'attemptId'>,
  hidings: readonly Hiding[],
): boolean => maySeeOldWork(hidings, { kata, attempt: attemptId }).kind === 'denied';

/** The due exam that alone keeps a writing from the actor. `id` may be any string. */
export async function selectExamHiding(actor: Actor, id: string): Promise<Hiding | undefined> {
  const writing = isUuid(id) ? await database().writing.findUnique({ where: { id }, omit: { text: true } }) : null;
  return writing && (await seesWriting(actor, writing)) ? selectDueExam(asViewer(actor), writing.kata) : undefined;
}

/** Whether the actor's pages list this text, although its incident is private. `id` may be any string. */
export async function isWithheld(actor: Actor, id: string): Promise<boolean> {
  const writing = isUuid(id) ? await database().writing.findUnique({ where: { id }, omit: { text: true } }) : null;
  return writing !== null && (await sharingOfWriting(asViewer(actor), writing)) === 'withheld';
}
