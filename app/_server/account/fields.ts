/** What an account may be made of. Names are shown to other people, so whatever could disturb a page's text is refused. */
import { z } from 'zod';

/** Joiners are letters' business in Persian and in the Indic scripts: the only format characters a name may hold. */
const unprintable = /[\p{Cc}\p{Cs}\p{Co}\p{Cn}\u2028\u2029]|(?![\u200C\u200D])\p{Cf}/u;
const stackedMarks = /\p{M}{5}/u;

/** 1–80 characters, without control, bidirectional or private-use characters; white space runs become one space. */
export const nameSchema = z
  .string()
  .max(1000, 'Name must be 80 characters or fewer.')
  .transform((name) =>
    name
      .normalize('NFC')
      .trim()
      .replaceAll(/[\t\n\r\p{Zs}]+/gu, ' '),
  )
  .refine((name) => name.length > 0, 'Enter a name.')
  .refine((name) => [...name].length <= 80, 'Name must be 80 characters or fewer.')
  .refine(
    (name) => !unprintable.test(name) && !stackedMarks.test(name),
    'Name contains characters that can’t be displayed.',
  )
  .refine((name) => name === '' || /[\p{L}\p{N}]/u.test(name), 'Name must contain a letter or a digit.');

/** Lower case; at most 254 characters (RFC 5321, section 4.5.3.1.3, less the angle brackets). */
export const emailSchema = z
  .string()
  .max(1000, 'Email must be 254 characters or fewer.')
  .transform((email) => email.normalize('NFC').trim().toLowerCase())
  .pipe(z.string().max(254, 'Email must be 254 characters or fewer.').email('Enter a valid email address.'));

/** NFKC, so that the same keys pressed on another machine give the same password (NIST SP 800-63B, 3.1.1.2). */
const normalisedPassword = z
  .string()
  .max(256, 'Password must be 256 characters or fewer.')
  .transform((password) => password.normalize('NFKC'));

/** A password that someone chooses: 12–256 characters. */
export const newPasswordSchema = normalisedPassword.refine(
  (password) => [...password].length >= 12,
  'Password must be at least 12 characters.',
);

/** A password as it is given to sign in: whatever it is, it either matches or does not. */
export const givenPasswordSchema = normalisedPassword.refine((password) => password !== '', 'Enter your password.');
