/** Writings and their keys are hidden with their kata's other work. */
import type { Writing } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { isUuid } from '#server/uuid.ts';
import { selectDueExam } from '../visibility/hiding.ts';
import { maySeeOldWork, type Hiding } from '../visibility/policy.ts';
import { seesWriting } from './sees-writing.ts';

export const isHidden = (
  { kata, attemptId }: Pick<Writing, 'kata' | 'attemptId'>,
  hidings: readonly Hiding[],
): boolean => maySeeOldWork(hidings, { kata, attempt: attemptId }).kind === 'denied';

/** The due exam that alone keeps a writing from the actor. `id` may be any string. */
export async function selectExamHiding(actor: Actor, id: string): Promise<Hiding | undefined> {
  const writing = isUuid(id) ? await database().writing.findUnique({ where: { id }, omit: { text: true } }) : null;
  return writing && (await seesWriting(actor, writing)) ? selectDueExam(actor, writing.kata) : undefined;
}
