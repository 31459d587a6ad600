/** Explains a rejection that comes from choosing the wrong language. */
import { type Language, languageTraits } from '#contract/language/languages.ts';

/** A line that only one family of languages has. TypeScript stands for its family, as it also parses JavaScript. */
const signatures: readonly (readonly [Language, RegExp])[] = [
  ['python', /^[ \t]*(?:(?:async )?def \w+\(.*[(:,]|class \w+(?:\(.*\))?:|from [\w.]+ import .+)[ \t]*$/m],
  ['go', /^(?:package \w+|func (?:\(.*?\) )?\w+[([].*\{)[ \t]*\r?$/m],
  ['typescript', /^[ \t]*(?:export (?:async |default )?(?:class|function|const) |(?:class|function) \w+.*\{[ \t]*$)/m],
];

/** Undefined unless the source has another family's lines and none of its own. */
export function wrongLanguage(source: string, chosen: Language): string | undefined {
  const [likely, ...others] = signatures.filter(([, line]) => line.test(source)).map(([language]) => language);
  if (likely === undefined || others.length > 0) return undefined;
  return languageTraits[likely].family === languageTraits[chosen].family ? undefined : looksLike(likely, chosen);
}

export function looksLike(likely: Language, chosen: Language): string {
  const { name, endings } = languageTraits[likely];
  const mismatch = `This looks like ${name}, but it was submitted as ${languageTraits[chosen].name}.`;
  return `${mismatch} Choose ${name} in the editor and paste it there, or name the file ${endings[0]}.`;
}
