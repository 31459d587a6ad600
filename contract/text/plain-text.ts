/** A short text that one person writes for another, such as a comment. `PlainText` in app/_ui shows it. */
import { z } from 'zod';
import { grouped } from './counted.ts';

/** Anything but white space, control characters and the characters that print nothing. */
const ink = /[^\s\p{Cc}\p{Default_Ignorable_Code_Point}\u2800]/u;

/** Keeps tabs and single blank lines, so that pasted code survives, but a text cannot push the page apart. */
const tidied = (text: string): string =>
  text
    .toWellFormed()
    .replaceAll(/\r\n?|[\u2028\u2029]/g, '\n')
    .replaceAll(/(?![\n\t])\p{Cc}/gu, '')
    .split('\n')
    .map((line) => line.trimEnd())
    .join('\n')
    .replaceAll(/\n{3,}/g, '\n\n')
    .trim();

/**
 * Gives text that PostgreSQL can store, or '' if it would show nothing. `lengthMax` counts UTF-16 units, and a line
 * break as one, although a form sends two. `what` names the text in a refusal: “a comment”.
 */
export function plainTextOrEmpty(what: string, lengthMax: number) {
  const tooLong = `Keep ${what} to ${grouped(lengthMax)} characters or fewer.`;
  return z
    .string({ error: `Write ${what} first.` })
    .max(lengthMax * 2, tooLong)
    .transform((text) => (ink.test(text) ? tidied(text) : ''))
    .refine((text) => text.length <= lengthMax, tooLong);
}

/** As `plainTextOrEmpty`, but refuses an empty text. */
export const plainText = (what: string, lengthMax: number) =>
  plainTextOrEmpty(what, lengthMax).refine((text) => text !== '', `Write ${what} first.`);
