/** One revision of a draft as the database holds it, in an attempt or outside one. */
import type { Draft } from '#contract/attempt/draft.ts';
import { languageSchema } from '#contract/language/languages.ts';
import { decodeText } from '#contract/text/codec.ts';
import { decodeProse } from './stored-prose.ts';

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
export const sizeOf = ({ source, prose }: Pick<StoredDraft, 'source' | 'prose'>): number =>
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
