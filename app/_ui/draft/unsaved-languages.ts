/**
 * What is written in several languages, of which a draft holds one: whoever goes on in another before a save has text to save in both. Pure.
 */
import { type Language } from '../../../contract/languages.ts';
import { sourceLimitBytes } from '../../../contract/request.ts';
import { byteLength } from '../../../contract/text/codec.ts';
import type { DraftContent } from './draft-sync.ts';
import type { Work } from './open-draft.ts';

/** `language`: the one that was written in last. `beside`: others whose text is unsaved, in the order in which they were left. */
export interface EditorWork extends Work {
  beside: readonly Language[];
}

/** After a change in `language`; `unsaved`: whether there was anything to save before it. */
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

/** The text in one language, by default the last one written in. Prose has no source. */
export const contentIn = (work: Work, language = work.language): DraftContent => ({
  language,
  source: language === null ? '' : (work.sources[language] ?? ''),
  prose: work.prose,
});

/** The reverse of `contentIn`: a text as an entry of `Work['sources']`. */
export const sourcesOf = ({ language, source }: DraftContent): Work['sources'] =>
  language === null ? {} : { [language]: source };

/** What is to be saved while anything is, in order: the language that was written in last comes last, as the newest revision is the draft. */
export const unsavedIn = (writing: EditorWork): DraftContent[] =>
  [...writing.beside, writing.language].map((language) => contentIn(writing, language));

/** What is saved next. A text beside the draft that is too large to be saved stays in this browser, and holds nothing up. */
export const nextUnsaved = (writing: EditorWork): DraftContent =>
  unsavedIn(writing).find(({ source }) => byteLength(source) <= sourceLimitBytes) ?? contentIn(writing);

/** Once the server has `sent`: its language is no longer unsaved, unless it was written in meanwhile. */
export const afterSave = (writing: EditorWork, sent: DraftContent): EditorWork =>
  sent.language !== null && writing.sources[sent.language] === sent.source
    ? { ...writing, beside: without(writing.beside, sent.language) }
    : writing;

const without = (languages: readonly Language[], one: Language): Language[] =>
  languages.filter((language) => language !== one);
