/**
 * Tracks text in several languages, although a draft holds only one. A learner who switches language before a save has
 * unsaved text in both. Pure.
 */
import { draftLimitBytes } from '#contract/attempt/draft.ts';
import type { Work } from '#contract/attempt/newest-draft.ts';
import type { Language } from '#contract/language/languages.ts';
import { byteLength } from '#contract/text/codec.ts';
import type { DraftContent } from './draft-sync.ts';

/**
 * `language` is the one last written in. `beside` lists the others with unsaved text, in the order in which they were
 * left.
 */
export interface EditorWork extends Work {
  beside: Language[];
}

/** Applies a change in `language`. `unsaved` says whether anything was unsaved before it. */
export function writeIn(
  writing: EditorWork,
  { language, source }: { language: Language; source: string },
  unsaved: boolean,
): EditorWork {
  const { beside, language: before } = writing;
  const left = unsaved && before !== null ? [...without(beside, before), before] : beside;
  const sources = { ...writing.sources, [language]: source };
  return { ...writing, language, sources, beside: without(left, language) };
}

/** Takes in a text from elsewhere. `others` holds newer text in other languages. */
export const takeIn = (writing: EditorWork, theirs: DraftContent, others: Work['sources']): EditorWork => ({
  ...writing,
  language: theirs.language,
  sources: { ...writing.sources, ...others, ...sourcesOf(theirs) },
  prose: theirs.prose ?? writing.prose,
});

/** The text in one language, by default the last one written in. Prose has no source. */
export const contentIn = (work: Work, language = work.language): DraftContent => ({
  language,
  source: language === null ? '' : (work.sources[language] ?? ''),
  prose: work.prose,
});

/** The reverse of `contentIn`: a text as an entry of `Work['sources']`. */
export const sourcesOf = ({ language, source }: DraftContent): Work['sources'] =>
  language === null ? {} : { [language]: source };

/**
 * The texts to save, in order, assuming that there are unsaved changes. The language last written in comes last,
 * because the newest revision is the draft.
 */
export const unsavedIn = (writing: EditorWork): DraftContent[] =>
  [...writing.beside, writing.language].map((language) => contentIn(writing, language));

/** The next text to save. An oversized text in another language stays in this browser, and blocks nothing. */
export const nextUnsaved = (writing: EditorWork): DraftContent =>
  unsavedIn(writing).find(({ source }) => byteLength(source) <= draftLimitBytes) ?? contentIn(writing);

/** Marks the language of `sent` as saved, unless the learner has written in it since. */
export const afterSave = (writing: EditorWork, sent: DraftContent): EditorWork =>
  sent.language !== null && writing.sources[sent.language] === sent.source
    ? { ...writing, beside: without(writing.beside, sent.language) }
    : writing;

const without = (languages: readonly Language[], one: Language): Language[] =>
  languages.filter((language) => language !== one);
