/**
 * Prose has no language. Earlier versions of the site labelled it TypeScript, and those drafts are still in the
 * database and in browsers, so an editor relabels everything that it reads.
 */
import type { Draft } from '#contract/attempt/draft.ts';
import type { Language } from '#contract/language/languages.ts';
import type { ServerDraft } from './draft-sync.ts';
import type { LocalCopy } from './local-copy.ts';

/**
 * The language that an editor assigns to a text labelled `labelled`. `editor` is its own language, or null for prose.
 */
export const languageFor = (editor: Language | null, labelled: Language | null): Language | null =>
  editor === null ? null : (labelled ?? editor);

/** A draft from the server, as an editor in this language takes it. */
export const draftFor = (
  editor: Language | null,
  { revision, tab, savedAt, language, source, prose }: Draft,
): ServerDraft => ({
  revision,
  tab,
  savedAt,
  content: { language: languageFor(editor, language), source, prose },
});

/** A draft from the server, as a prose editor takes it. */
export const proseDraft = (draft: Draft | null): ServerDraft | null => draft && draftFor(null, draft);

/** A copy from this browser, as an editor in this language takes it. */
export const copyFor = (editor: Language | null, copy: LocalCopy): LocalCopy =>
  editor === null ? { ...copy, language: null, shown: null } : copy;
