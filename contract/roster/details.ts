/** A person's student ID and section, which the registrar knows them by. */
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

/** Canvas names all of a person's sections in one cell. */
export const sectionSchema = detailSchema('section', 200);

export interface Details {
  studentId: string | null;
  section: string | null;
}

/** The details of a row that has no problem. Those that it lacks come from `earlier`. */
export const detailsOf = (row: { studentId?: string; section?: string }, earlier: Details | null): Details => ({
  studentId: studentIdSchema.parse(row.studentId ?? '') || (earlier?.studentId ?? null),
  section: sectionSchema.parse(row.section ?? '') || (earlier?.section ?? null),
});
