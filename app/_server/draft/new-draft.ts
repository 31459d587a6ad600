/** A save as the database would hold it. */
import type { z } from 'zod';
import type { draftSaveSchema } from '#contract/attempt/draft.ts';
import { encodeText } from '#contract/text/codec.ts';
import type { NewDraft, StoredDraft } from '#domain/attempt/stored-draft.ts';
import { encodeProse, sameBytes } from '#domain/attempt/stored-prose.ts';

export function newDraftOf(save: z.output<typeof draftSaveSchema>, savedAt: Date): NewDraft {
  const { tab, language, source, prose, unsavedMs } = save;
  // PostgreSQL returns a uuid in lower case.
  return {
    tab: tab.toLowerCase(),
    language,
    source: encodeText(source),
    prose: prose ? encodeProse(prose) : null,
    savedAt,
    unsavedMs,
  };
}

/** The limit applies to source and prose separately. */
export const largestPart = ({ source, prose }: NewDraft): number => Math.max(source.byteLength, prose?.byteLength ?? 0);

export const holdsSame = (last: StoredDraft, next: NewDraft): boolean =>
  last.language === next.language && sameBytes(last.source, next.source) && sameBytes(last.prose, next.prose);
