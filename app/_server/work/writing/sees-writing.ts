/** Whether the actor may open a text. A former learner's versions differ in this, so ask about each one. */
import { sharingOfWriting } from '#domain/work/access/visibility.ts';
import type { Writing } from '#prisma/generated/client.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { maySeeWriting } from './policy.ts';
import { relationshipOf } from './relationship.ts';

export async function seesWriting(actor: Actor, writing: Omit<Writing, 'text'>): Promise<boolean> {
  if (writing.accountId === actor.id) return true;
  const { instructs } = await relationshipOf(actor, writing);
  return (
    maySeeWriting(actor, writing, { instructs, shared: (await sharingOfWriting(asViewer(actor), writing)) === 'shown' })
      .kind === 'allowed'
  );
}
