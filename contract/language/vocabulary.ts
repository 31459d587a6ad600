/**
 * Suites, prompts and hints use JavaScript's names. A vocabulary rewords them for another family of languages. Pure.
 */

/** Maps whole words and phrases to their replacements. The longest match wins, and no replacement is read again. */
export type Vocabulary = Readonly<Record<string, string>>;

/** What the judge needs to word a result in one language. */
export interface Wording {
  sentences: Vocabulary;
  /** Names and a few words, which travel with each trace for the viewer. */
  spelling: Vocabulary;
  /** Set for a kata in a folder. Its titles are its author's, and so are the `verbatim` parts of its sentences. */
  isAuthored?: true;
}

/** One replacement: `length` characters from index `at` become `text`. */
export interface Rewording {
  at: number;
  length: number;
  text: string;
}

const escaped = (phrase: string): string => phrase.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

/** A hyphen joins words, so that an id such as `never-rejects` stays whole. */
const whole = (phrase: string): string =>
  `${/^\w/.test(phrase) ? '(?<![\\w-])' : ''}${escaped(phrase)}${/\w$/.test(phrase) ? '(?![\\w-])' : ''}`;

/** In reading order. Text that matches `kept` is left alone. */
function rewordingsOf(text: string, vocabulary: Vocabulary, kept = /(?!)/): Rewording[] {
  const phrases = Object.keys(vocabulary).sort((one, other) => other.length - one.length);
  const pattern = new RegExp([`(${kept.source})`, ...phrases.map(whole)].join('|'), 'gs');
  return [...text.matchAll(pattern)]
    .filter(([, keep]) => keep === undefined)
    .map(({ 0: phrase, index }) => ({ at: index, length: phrase.length, text: vocabulary[phrase]! }));
}

export function reworded(text: string, rewordings: readonly Rewording[]): string {
  const ends = [0, ...rewordings.map(({ at, length }) => at + length)];
  return rewordings.map((one, index) => text.slice(ends[index], one.at) + one.text).join('') + text.slice(ends.at(-1));
}

/** For our own texts, which quote nothing that a learner wrote. */
export const translate = (text: string, vocabulary: Vocabulary): string =>
  reworded(text, rewordingsOf(text, vocabulary));

/** A path or an address, such as /dev/null, is the same in every language. */
export const paths = /(?<![\w.:-])[\w.:-]*(?:(?:\/[\w.-]+)+|\.(?:txt|md|json|csv)\b)/;

/** Respells the content of one code span. Some of a vocabulary's phrases include the backticks. */
export function spellCode(code: string, vocabulary: Vocabulary): string {
  const span = `\`${code}\``;
  return reworded(span, rewordingsOf(span, vocabulary, paths)).slice(1, -1);
}

/** For an author's plain text. Only what stands between backticks changes, because "null" is also German for zero. */
export const spellCodeSpans = (text: string, vocabulary: Vocabulary): string =>
  text.replaceAll(/`([^`]+)`/g, (_span, code: string) => `\`${spellCode(code, vocabulary)}\``);

/**
 * How a sentence quotes the learner. An exception's message has no closing mark, so it takes the rest. The judge's own
 * exceptions are no quotations: a plain `Error`, and the `TypeError` that refuses an argument.
 */
export const quoted = new RegExp(
  [
    /"(?:[^"\\]|\\.)*"?/, // a key, a name or a value
    /(?<=threw )“.*/,
    /(?<=threw: ).*/,
    /(?<=^|with )(?!Error: |TypeError: The [\w.]+ is )[A-Z]\w*: .*/, // an exception, after its class
    /(?<=^|with )(?:panic|fatal error|deadlock): .*/, // Go's report
    // The error that ended a node of an election.
    /(?<=its process\. (?:It came from .*\. )?| ended node \w+ at [\d.,]+ m?s\. |not catch |^escaped )(?:[A-Z]\w*|panic|fatal error): .*/,
    /\n {2}line \d.*/, // a traceback
    /(?<=with the body )(?!null\b)(?:"(?:[^"\\]|\\.)*"?|\S)*/, // JSON, unless there is no body
  ]
    .map(({ source }) => source)
    .join('|'),
);

/** For the judge's sentences. Leaves what they quote of the learner alone. */
export const translateQuoting = (text: string, vocabulary: Vocabulary): string =>
  reworded(text, rewordingsOf(text, vocabulary, quoted));

/** Noncharacters, which Unicode reserves for a program's own use. No result leaves the judge with them. */
export const verbatimMarks = /[\ufdd0\ufdd1]/g;

/** Marks an author's words in a sentence that also holds values, because the sentence travels as one string. */
export const verbatim = (words: string): string => `\ufdd0${words}\ufdd1`;

/** Respells a sentence of the judge's, but for its quotations and `verbatim` parts, and removes the marks of those. */
export function sentenceRewordings(sentence: string, { sentences, isAuthored }: Wording): Rewording[] {
  const all = rewordingsOf(sentence, sentences, quoted);
  if (!isAuthored) return all;
  const isVerbatim = ({ at }: Rewording) => sentence.lastIndexOf('\ufdd0', at) > sentence.lastIndexOf('\ufdd1', at);
  const marks = [...sentence.matchAll(verbatimMarks)].map(({ index }) => ({ at: index, length: 1, text: '' }));
  return [...all.filter((one) => !isVerbatim(one)), ...marks].sort((one, other) => one.at - other.at);
}
