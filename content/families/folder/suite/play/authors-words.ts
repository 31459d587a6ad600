/**
 * Prepares an author's words for a finding's message. The message also holds a program's values, and its readers cannot
 * tell the two apart: they respell all of it for the language, and show every invisible character in it.
 */
import { withoutTypesetting } from '#content/words/visible-text.ts';
import { paths, verbatim, verbatimMarks } from '#contract/language/vocabulary.ts';
import { hasRightToLeft } from '#contract/text/direction.ts';

/**
 * Matches each phrase that a language respells: those in ../../words, and the forms of a name in
 * ../../contracts/names.ts. Most sentences have none, and need no marks.
 */
const mayBeRespelt = /null|undefined|\w[A-Z]|\.[a-z]| was called| needs|An argument of/;

const kept = (words: string): string => (mayBeRespelt.test(words) ? verbatim(words) : words);

/** Neither a suite nor a program may set the marks of `verbatim`. */
export const unmarked = (text: string): string => text.replaceAll(verbatimMarks, '\ufffd');

/**
 * Returns a function for the literal parts of one sentence, in order, because a code span may hold a value. `reported`
 * gives all that the program has reported: a plain string may quote that, so its invisible characters stay.
 */
export function authorsWords(reported = () => ''): (words: string) => string {
  let isInCode = false;
  return (words) =>
    unmarked(words)
      .split('`')
      .map((piece, index) => {
        if (index > 0) isInCode = !isInCode;
        if (isInCode) return piece.replaceAll(new RegExp(paths, 'g'), kept);
        return kept(withoutTypesetting(piece, (mark) => reported().includes(mark)));
      })
      .join('`');
}

/** What stands between an author's words and ours. Each line of a message has a direction of its own. */
export const gapBeside = (words: string): string => (hasRightToLeft(words) ? '\n' : ' ');
