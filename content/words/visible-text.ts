/**
 * Makes text that a submission printed or threw safe to read: no terminal colours, and no invisible characters that
 * reorder or hide text. React escapes markup to protect the page; this protects the reader ("Trojan Source",
 * CVE-2021-42574).
 */
import { joinerInUse } from '#contract/text/invisible-marks.ts';

/** CSI and OSC sequences and the two-character escapes of ECMA-48. */
// eslint-disable-next-line no-control-regex -- these are what is looked for
const escapeSequences = /\u001b(?:\[[0-?]*[ -/]*[@-~]|\][^\u0007\u001b]*(?:\u0007|\u001b\\)?|[@-Z\\-_])/g;
// eslint-disable-next-line no-control-regex -- as above
const controls = /[\u0000-\u0008\u000b\u000c\u000e-\u001f\u007f]/g;
const invisible = /[\u0080-\u009f\u00ad\u061c\u180e\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb]/;
const invisibles = new RegExp(`(?!${joinerInUse.source})${invisible.source}`, 'gu');
/** A letter may carry accents, but not a tower of them that paints over the lines around. */
const towers = /(\p{M}{4})\p{M}+/gu;

/**
 * Strips terminal escapes, shows control characters as their pictures (␀) and invisible ones by their code point
 * (⟨U+202E⟩). Keeps \n and \t.
 */
export function visibleText(text: string): string {
  // A large cohort's page or workbook has thousands of texts, and most are plain ASCII.
  if (/^[ -~]*$/.test(text)) return text;
  return text
    .replace(escapeSequences, '')
    .replace(/\r\n?/g, '\n')
    .replace(controls, controlPicture)
    .replace(invisibles, codePoint)
    .replace(towers, '$1')
    .toWellFormed();
}

const controlPicture = (char: string): string =>
  char === '\u007f' ? '\u2421' : String.fromCharCode(0x2400 + char.charCodeAt(0));

const codePoint = (char: string): string => `⟨U+${char.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}⟩`;

/** No script needs these. The overrides would show a word's letters in reverse. */
const needless = /[\u0080-\u009f\u202d\u202e\u206a-\u206f\ufff9-\ufffb]/g;
/** Tibetan, and Hebrew with its vowels and accents, stack more than four marks. */
const tallTowers = /(\p{M}{8})\p{M}+/gu;

/**
 * The filter for a paragraph that a kata's author wrote. Unlike `visibleText`, it keeps what typography needs: soft
 * hyphens, word breaks and marks of direction. Their effect ends with the paragraph.
 */
export const visibleProse = (text: string): string =>
  text.replace(controls, controlPicture).replace(needless, codePoint).replace(tallTowers, '$1').toWellFormed();

const embeddings =
  /(\u202a[^\u202a-\u202c\u2066-\u2069]*\u202c|\u202b[^\u202a-\u202c\u2066-\u2069]*\u202c|[\u2066-\u2068][^\u202a-\u202c\u2066-\u2069]*\u2069)|[\u202a-\u202c\u2066-\u2069]/g;

/** The same for a title, which stands among our words. A change of direction that it leaves open would reorder them. */
export const visibleTitle = (text: string): string => visibleProse(text).replace(embeddings, '$1');

const typesetting = /[\u00ad\u061c\u180e\u200b-\u200f\u202a-\u202c\u2060-\u2069\ufeff]/;
const typesettingMarks = new RegExp(`(?!${joinerInUse.source})${typesetting.source}`, 'gu');

/**
 * Drops the marks that only guide line breaks and direction. For an author's words that go on among other text, whose
 * strict filter would show each mark's code point.
 */
export const withoutTypesetting = (text: string, isKept: (mark: string) => boolean = () => false): string =>
  typesetting.test(text) ? text.replace(typesettingMarks, (mark) => (isKept(mark) ? mark : '')) : text;

/** A name in a message, where right-to-left text must not reorder the words around it. */
export const isolated = (name: string): string => `\u2068${visibleText(name)}\u2069`;
