/** A person's student ID, username and section, by which the registrar and the learning platform know them. */
import { z } from 'zod';
import { withoutInvisibleMarks } from '../text/invisible-marks.ts';

/** Strips invisible marks and collapses white space. An empty text is valid. */
const detailSchema = (label: string, lengthMax: number) =>
  z
    .string()
    .transform((text) => withoutInvisibleMarks(text).normalize('NFC').replaceAll(/\s+/g, ' ').trim())
    .refine((text) => text.length <= lengthMax, `The ${label} must be ${lengthMax} characters or fewer.`)
    .refine((text) => !/[\p{Cc}\p{Cs}\ufffd]/u.test(text), `The ${label} has an unreadable character.`);

export const studentIdSchema = detailSchema('student ID', 64).refine(
  (id) => !/^\d([.,]\d+)?E\+\d+$/i.test(id),
  'A spreadsheet has rounded this student ID.',
);

/** A username may be an address. */
export const usernameSchema = detailSchema('username', 254);

/** One cell may list several sections (sections.ts). */
export const sectionSchema = detailSchema('section', 200);

export interface Details {
  studentId: string | null;
  username: string | null;
  section: string | null;
}

export const detailFields = ['studentId', 'username', 'section'] as const;

/** The details that no two people may share. */
export const identifiers = [
  { field: 'studentId', label: 'student ID' },
  { field: 'username', label: 'username' },
] as const;

/** Reduces an identifier for comparison. A platform may ignore its case, and a `#` or an apostrophe before it. */
export const plainIdentifier = (identifier: string | null | undefined): string =>
  withoutInvisibleMarks(identifier ?? '')
    .normalize('NFC')
    .trim()
    .replace(/^[#']+/, '')
    .toLowerCase();

/** The details of a row that has no problem. Those that it lacks come from `earlier`. */
export const detailsOf = (row: Partial<Record<keyof Details, string>>, earlier: Details | null): Details => ({
  studentId: studentIdSchema.parse(row.studentId ?? '') || (earlier?.studentId ?? null),
  username: usernameSchema.parse(row.username ?? '') || (earlier?.username ?? null),
  section: sectionSchema.parse(row.section ?? '') || (earlier?.section ?? null),
});
