/** Compares what a learner has added to a starter. Pure. */
import { languageTraits, type Language } from '#contract/language/languages.ts';

// Strings are tokens too, so that the slashes in "https://" begin no comment. No token needs its closing mark, which
// keeps the scan linear on hostile text. A slash that ends its line is a comment's first key.
const slashTokens = /\/\/.*|\/(?!.)|\/\*[^]*?(?:\*\/|$)|("(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?|`[^`]*`?)/g;
/** A triple-quoted string counts as a comment, because in a starter it can only be a docstring. */
const pythonTokens = /#.*|"{3}[^]*?(?:"{3}|$)|'{3}[^]*?(?:'{3}|$)|("(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?)/g;

const withoutComments = (source: string, language: Language): string =>
  source.replace(languageTraits[language].comments.block ? slashTokens : pythonTokens, '$1');

const withoutSpace = (source: string): string => source.replaceAll(/\s+/g, '');

/** Whether `source` is blank, or differs from `starter` only in white space. */
export const addsNothing = (source: string, starter: string): boolean =>
  ['', withoutSpace(starter)].includes(withoutSpace(source));

/** Equal for two sources that differ only in comments and white space. */
export const bareCode = (source: string, language: Language): string => withoutSpace(withoutComments(source, language));

/** As `addsNothing`, but comments do not count either. */
export const addsNoCode = (source: string, starter: string, language: Language): boolean =>
  ['', bareCode(starter, language)].includes(bareCode(source, language));

/** Whether Python that is not blank has other indentation than `starter`. That alone can mend a bug. */
export function indentsOtherwise(source: string, starter: string): boolean {
  const indents = (text: string): string =>
    withoutComments(text, 'python')
      .split('\n')
      .flatMap((line) => (line.trim() === '' ? [] : line.search(/\S/)))
      .join();
  return !['', indents(starter)].includes(indents(source));
}

/**
 * Whether `source` begins again, and is no edit of `earlier`: it adds fewer lines to the starter, and keeps under half
 * of those that `earlier` added. Only the text can tell, because people also start over by hand or in their own editor.
 */
export function startsOver(source: string, earlier: string, starter: string, language: Language): boolean {
  const linesOf = (text: string): string[] => withoutComments(text, language).split('\n').map(withoutSpace);
  const given = new Set(['', ...linesOf(starter)]);
  const addedIn = (text: string): Set<string> => new Set(linesOf(text).filter((line) => !given.has(line)));
  const now = addedIn(source);
  const before = addedIn(earlier);
  return now.size < before.size && [...now].filter((line) => before.has(line)).length < before.size / 2;
}
