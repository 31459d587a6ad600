/** One revision of a draft as the database holds it, in an attempt or outside one. */
import type { z } from 'zod';
import type { Draft, draftSaveSchema } from '#contract/attempt/draft.ts';
import { languageSchema } from '#contract/language/languages.ts';
import { decodeText, encodeText } from '#contract/text/codec.ts';
import { decodeProse, encodeProse, sameBytes } from './stored-prose.ts';

export interface StoredDraft {
  revision: number;
  tab: string;
  language: string | null;
  source: Uint8Array<ArrayBuffer>;
  prose: Uint8Array<ArrayBuffer> | null;
  savedAt: Date;
}

/** A save that has no revision number yet. `unsavedMs`: how long the editor had held unsaved changes. */
export type NewDraft = Omit<StoredDraft, 'revision'> & { unsavedMs: number };

/** The size of source and prose together, in bytes. */
export const draftBytes = ({ source, prose }: Pick<StoredDraft, 'source' | 'prose'>): number =>
  source.byteLength + (prose?.byteLength ?? 0);

/** Converts a revision to the form that editors receive. Throws if its language is unknown. */
export const decodeDraft = ({ revision, tab, language, source, prose, savedAt }: StoredDraft): Draft => ({
  revision,
  tab,
  language: languageSchema.nullable().parse(language),
  source: decodeText(source),
  prose: decodeProse(prose),
  savedAt: savedAt.getTime(),
});

/** A save as the database would hold it. */
export function encodeDraft(save: z.output<typeof draftSaveSchema>, savedAt: Date): NewDraft {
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
