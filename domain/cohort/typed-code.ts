/** Finds a code in what a learner typed or pasted. */
import { lettersOf, plainlySpelt } from './heard-code.ts';

/** 40 random bits, which is enough for a code that instructors replace once it has spread too far. */
export const usualLength = 8;
/** 60 bits for a personal link, because it can be tried without an account. */
export const personalLength = 12;
/** Room for a link that a mail filter wrapped in its own. */
export const typedCodeLimit = 2000;

/**
 * The letters and digits of the code in a link, in a sentence or on its own, in upper case. Does not check that they
 * form a code.
 */
export function codeIn(typed: string): string {
  const text = plainlySpelt(unescaped(unescaped(typed)));
  const part = /\b(?:JOIN|INVITED)\/([^/?#&]*)/.exec(text)?.[1] ?? text;
  const shaped = part.match(codeShape) ?? [];
  // "Full-time" and "Fall-2026" have a code's shape too, so prefer a match that is neither.
  const likely = shaped.find((one) => /\d/.test(one) && !/^[A-Z]{4}-?20\d\d$/.test(one));
  const spaced = onlyGroups.test(part) ? undefined : spacedShape.exec(part)?.[0];
  return lettersOf(likely ?? spaced ?? shaped.find((one) => one.includes('-')) ?? shaped[0] ?? part);
}

/** The page for a join code or a personal link. If `typed` holds neither, that page says so. */
export function pathOfCode(typed: string): string {
  const code = [...codeIn(typed)].slice(0, 100).join('') || '-';
  return `/${code.length === personalLength ? 'invited' : 'join'}/${encodeURIComponent(code)}`;
}

/** Two or three groups of four. */
const codeShape = /(?<![A-Z\d-])[A-Z\d]{4}(?:-?[A-Z\d]{4}){1,2}(?![A-Z\d-])/g;

/** In a sentence, groups with spaces between them need a digit each, or any four-letter word would be one. */
const spacedShape = /\b(?=[A-Z]{0,3}\d)[A-Z\d]{4}(?:[\s-]{1,3}(?=[A-Z]{0,3}\d)[A-Z\d]{4}){1,2}\b/;
const onlyGroups = /^\W*[A-Z\d]{4}(?:[\s-]+[A-Z\d]{4})+\W*$/;

/** A page's address arrives escaped, and a sign-in link or a mail filter escapes it again. */
function unescaped(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
