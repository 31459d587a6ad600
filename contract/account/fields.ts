/**
 * Schemas for an account's fields. Other people see names, so these strip or refuse characters that could disrupt a
 * page's text.
 */
import { z } from 'zod';
import { withoutInvisibleMarks } from '../text/invisible-marks.ts';
import { isEmailAddress, plainEmail } from './email-address.ts';

const unprintable = /[\p{Cc}\p{Cs}\p{Co}\p{Cn}]/u;
const stackedMarks = /\p{M}{5}/u;

/** 1–80 characters, without control or private-use characters. Strips invisible marks and collapses white space. */
export const nameSchema = z
  .string()
  .max(1000, 'Name must be 80 characters or fewer.')
  .transform((name) =>
    withoutInvisibleMarks(name)
      .normalize('NFC')
      .replaceAll(/\p{White_Space}+/gu, ' ')
      .trim(),
  )
  .refine((name) => name.length > 0, 'Enter a name.')
  .refine((name) => [...name].length <= 80, 'Name must be 80 characters or fewer.')
  .refine(
    (name) => !unprintable.test(name) && !stackedMarks.test(name),
    'Name contains characters that can’t be displayed. Clear the field and type it again.',
  )
  .refine((name) => name === '' || /[\p{L}\p{N}]/u.test(name), 'Name must contain a letter or a digit.');

/** A plain address of at most 254 characters (RFC 5321, section 4.5.3.1.3, less the angle brackets). */
export const emailSchema = z
  .string()
  .max(1000, 'Email must be 254 characters or fewer.')
  .transform(plainEmail)
  .refine((email) => email.length <= 254, 'Email must be 254 characters or fewer.')
  .refine(isEmailAddress, 'Enter a valid email address.');

/** NFKC, so that the same keys pressed on another machine give the same password. */
const normalisedPassword = z
  .string()
  .max(256, 'Password must be 256 characters or fewer.')
  .transform((password) => password.normalize('NFKC'));

/** A newly chosen password: 12–256 characters. */
export const newPasswordSchema = normalisedPassword.refine(
  (password) => [...password].length >= 12,
  'Password must be at least 12 characters.',
);

/** A password typed to sign in. Any value is valid input: it either matches or it does not. */
export const givenPasswordSchema = normalisedPassword.refine((password) => password !== '', 'Enter your password.');

/** The field `current`, for proof.ts. A form omits it if the provider confirms the user instead. */
export const proofSchema = normalisedPassword.default('');
