/** Join codes are easy to read aloud and type, and hard to guess. */
import { randomInt } from 'node:crypto';
import { asHeard } from './heard-code.ts';
import { codeIn, typedCodeLimit, usualLength } from './typed-code.ts';

/** Crockford's base 32: no I, L, O or U, so that nothing is mistaken for 1 or 0. */
const alphabet = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';

/** A cryptographically random code, with five bits per character. */
export const newJoinCode = (length = usualLength): string =>
  Array.from({ length }, () => alphabet[randomInt(alphabet.length)]).join('');

/** Reads a typed code, forgiving case and look-alike characters. Null if it cannot be a code. */
export function readJoinCode(typed: string, length = usualLength): string | null {
  if (typed.length > typedCodeLimit) return null;
  const code = asHeard(codeIn(typed));
  return code.length === length && [...code].every((letter) => alphabet.includes(letter)) ? code : null;
}

/** In groups of four, as it is shown. */
export const showJoinCode = (code: string): string => code.replaceAll(/.{4}(?=.)/g, '$&-');
