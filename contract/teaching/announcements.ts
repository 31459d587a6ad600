/** What a cohort's instructors write for all its learners: its notice, and notes on rules. All of it is hostile text. */
import { z } from 'zod';
import { plainTextOrEmpty } from '../text/plain-text.ts';
import { asLesson } from '../verdict/steps.ts';
import { rulesOf, type Verdict, violationsOf } from '../verdict/verdict.ts';

/** A notice travels in a NOTIFY, which holds 8,000 bytes. In JSON, a character takes at most six. */
export const noticeLengthMax = 500;
export const ruleNoteLengthMax = 1000;

/** A notice is one paragraph, because it shares the window with an editor. */
export const noticeTextSchema = plainTextOrEmpty('a notice', noticeLengthMax).transform((text) =>
  text.replaceAll(/\s*\n\s*/g, ' '),
);
export const ruleNoteTextSchema = plainTextOrEmpty('a note', ruleNoteLengthMax);

/** `at` is when it last changed, in ms since 1970. */
const noticeSchema = z.object({ text: z.string(), at: z.number() });
export type Notice = z.infer<typeof noticeSchema>;

/** An open cohort of an attempt's learner, as the attempt's stream reports it. */
export const heardCohortSchema = z.object({
  id: z.uuid(),
  name: z.string(),
  notice: noticeSchema.nullable(),
  /**
   * Changes whenever its notes on the kata's rules do, and is empty if there are none. Null while a from-memory attempt
   * hides them.
   */
  notesMark: z.string().nullable(),
});
export type HeardCohort = z.infer<typeof heardCohortSchema>;

/** A change by an instructor. It holds all that a stream needs, so that a lecture hall's streams read nothing. */
export const announcementSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('notice'), notice: noticeSchema.nullable() }),
  z.object({ kind: z.literal('notes'), kata: z.string(), notesMark: z.string() }),
]);
export type Announcement = z.infer<typeof announcementSchema>;

/** A note on a rule that a submission breaks. `cohort` is the cohort's name. */
export const instructorNoteSchema = z.object({ rule: z.string(), cohort: z.string(), text: z.string() });
export type InstructorNote = z.infer<typeof instructorNoteSchema>;

/** Whether a note could go with this verdict. A missed bonus counts, and so does a rule without a counterexample. */
export const breaksRules = (verdict: Verdict): boolean =>
  violationsOf(asLesson(verdict)).length > 0 || (rulesOf(verdict) ?? []).some(({ outcome }) => outcome === 'broken');
