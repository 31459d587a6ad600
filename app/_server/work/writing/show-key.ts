/** Opens a key that its writer must ask for, because seeing it can cost them points. */
import { z } from 'zod';
import { noteKeyShown } from '#domain/work/writing/seen-keys.ts';
import { asViewer } from '#server/readers.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { selectOptionalWriting } from './queries.ts';

export type KeyOpened = { kind: 'done' } | Refused;

const askSchema = z.object({ writing: z.uuid(missing.writing) });

/** Notes that the writer has seen the key. The text's page then shows it. */
export const openKey = (caller: Caller, given: unknown): Promise<KeyOpened> =>
  answerJson({ schema: askSchema, limit: 'quotations', act: open }, caller, given);

async function open(actor: Actor, { writing: id }: z.infer<typeof askSchema>): Promise<KeyOpened> {
  const writing = await selectOptionalWriting(actor, id);
  if (!writing?.own) return refused(missing.writing);
  if (writing.offersKey) await noteKeyShown(asViewer(actor), writing.attemptId!);
  else if (writing.rubric === null) return refused('The model answer is closed. Reload the page to see when it opens.');
  return { kind: 'done' };
}
