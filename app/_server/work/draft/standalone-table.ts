/** Stores a standalone draft as one row per text, under a lock on the account's row. */
import { standaloneSaveSchema, type StandaloneText } from '#contract/attempt/draft.ts';
import { listHidings } from '#domain/work/access/read-hidings.ts';
import { asViewer } from '#server/readers.ts';
import {
  findStandaloneRow,
  maySeeStandalone,
  putStandaloneRow,
  selectStandaloneState,
} from '../writing/standalone-drafts.ts';
import { refused, type DraftTable } from './table.ts';

/** Pages from earlier versions also send a language and an empty source. The schema ignores both. */
const schema = standaloneSaveSchema.transform((save) => ({ ...save, language: null, source: '', unsavedMs: 0 }));

/** Accepts saves only while the actor may still submit `text` and no from-memory attempt hides it. */
export const standaloneTable = (text: StandaloneText): DraftTable => ({
  schema,
  async prepare(actor) {
    const hidings = await listHidings(asViewer(actor));
    return async (transaction) => {
      // Submitting and removing the account take the same lock, so a late save cannot bring a deleted draft back.
      const [account] = await transaction.$queryRaw<unknown[]>`
        select from "Account" where id = ${actor.id}::uuid and "removedAt" is null for no key update`;
      const state = await selectStandaloneState(transaction, actor, text);
      if (account === undefined || state.kind === 'unknown') return refused('unknown', 'Text not found.');
      if (state.kind === 'ended') return { kind: 'ended', end: null, endedAt: null, current: null };
      // A diverged save is answered with the stored text, which would reveal it.
      const seen = maySeeStandalone(hidings, state);
      if (seen.kind === 'denied') return refused('hidden', seen.message);
      return {
        kind: 'locked',
        attempt: null,
        deadlineAt: null,
        last: await findStandaloneRow(transaction, actor.id, text),
        write: (next) => putStandaloneRow(transaction, actor.id, text, next),
      };
    };
  },
});
