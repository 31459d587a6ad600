/**
 * What `Membership.finalGrades` holds. Later versions must read what this one stored, so a new field must be optional,
 * and no value may go. It holds no names, and no text but titles: an adjustment's reason stays in its own row. Moments
 * are in ms since 1970.
 */
import { z } from 'zod';
import { publicKatas } from '../kata/known-katas.ts';

const sharesSchema = z.object({
  held: z.int(),
  stages: z.int(),
  rest: z.enum(['earned', 'open']).nullable(),
  submission: z.string().nullable(),
  awaitsReview: z.literal(true).optional(),
});

const markedSchema = z.object({
  met: z.number(),
  lines: z.int(),
  texts: z.array(z.string()),
  awaitsReview: z.literal(true).optional(),
});

const missingSchema = z.enum([
  'pass',
  'from-memory',
  'argument',
  'new-argument',
  'analyses',
  'second-analysis',
  'new-analysis',
  'sentence',
  'new-sentence',
  'review',
]);

const examSchema = z.object({
  state: z.enum(['upcoming', 'due', 'running', 'sat', 'missed']),
  sitting: z.int().nullable(),
  attempt: z.string().nullable(),
  submission: z.string().nullable(),
  standsUntilResit: z.literal(true).optional(),
});

/** The fields mean the same as in a `Grade`. */
const storedGradeSchema = z.object({
  assignment: z.string().optional(),
  kata: z.string(),
  title: z.string().optional(),
  points: z.number(),
  outOf: z.number(),
  earned: z.number(),
  adjusted: z.enum(['no', 'yes', 'overtaken']),
  state: z.enum(['met', 'in-review', 'returned', 'no-sentence', 'open']),
  missing: z.array(missingSchema).readonly(),
  shares: sharesSchema.nullable(),
  marked: markedSchema.optional(),
  late: z.object({ onTime: z.number(), gained: z.number(), percent: z.int() }).optional(),
  exempt: z.literal(true).optional(),
  untimed: z.literal(true).optional(),
  metMs: z.number().nullable(),
  submittedMs: z.number().nullable(),
  outside: z.enum(['early', 'after-close']).optional(),
  opensMs: z.number().nullable().default(null),
  dueMs: z.number().nullable(),
  closesMs: z.number().nullable().default(null),
  isPersonal: z.boolean().default(false),
  movedMinutes: z.number(),
  excused: z.boolean(),
  lateness: z.enum(['not-late', 'overdue', 'late', 'excused']),
  pending: z.enum(['verdict', 'our-error', 'attempt', 'window', 'exam-ahead']).optional(),
  exam: examSchema.optional(),
  hidden: z.literal(true).optional(),
});

/** Earlier versions had one assignment per kata. */
const gradeSchema = storedGradeSchema.transform(({ assignment, title, ...grade }) => ({
  ...grade,
  assignment: assignment ?? grade.kata,
  title: title ?? publicKatas.titleOf(grade.kata),
}));

export const finalGradesSchema = z.object({
  version: z.literal(1),
  /** When the cohort was archived. */
  atMs: z.number(),
  /** The IANA name of the cohort's zone. */
  zone: z.string(),
  /** Null if they were still a member. */
  leftMs: z.number().nullable(),
  /** One per assignment, so they also say what the course was. */
  grades: z.array(gradeSchema).readonly(),
});

export type StoredGrades = z.infer<typeof finalGradesSchema>;
