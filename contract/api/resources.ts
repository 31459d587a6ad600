/** What the API says about people, katas and cohorts. Fields may be added, but each keeps its name and meaning. */
import { z } from 'zod';
import { languageSchema } from '../language/languages.ts';
import { pageSchema } from './paging.ts';
import { usualScopes } from './token.ts';

const time = z.iso.datetime();

export const meSchema = z.object({
  id: z.uuid(),
  name: z.string(),
  email: z.string(),
  operator: z.boolean(),
  // This list is released and may not grow, so a token with a later scope cannot ask.
  token: z.object({ name: z.string(), scope: z.enum(usualScopes), expiresAt: time }),
});

export const kataSchema = z.object({
  slug: z.string().describe('If an own kata has this as its `name`, a request needs `dojo--` before it.'),
  name: z.string().optional().describe('Present for a cohort’s own kata. A request may give it in place of `slug`.'),
  title: z.string(),
  summary: z.string(),
  variantOf: z.string().nullable(),
  sequelOf: z.string().nullable().describe('The kata that this one continues with a new problem.'),
  required: z.boolean().describe('Whether the completion standard covers it.'),
  languages: z.array(languageSchema).describe('Those that this site offers. Empty for a written kata.'),
  limitMinutes: z.number().describe('Of a timed attempt, with your extra time.'),
  lockedUntil: time.nullable().describe('Null unless your cohort has locked it.'),
});

export const standingSchema = z.object({
  complete: z.boolean(),
  requirements: z.array(
    z.object({
      number: z.int(),
      title: z.string(),
      katas: z.array(z.string()),
      state: z.enum(['met', 'in-review', 'partly', 'open']),
      have: z.int(),
      need: z.int(),
      missing: z.string().nullable().describe('A sentence on the work that is left.'),
    }),
  ),
});

export const cohortSchema = z.object({
  id: z.uuid(),
  name: z.string(),
  role: z.enum(['learner', 'instructor']).nullable().describe('Null for an operator who is not a member.'),
  assistant: z.boolean().describe('True for an `instructor` who may change neither the course nor the staff.'),
  archived: z.boolean(),
  timeZone: z.string(),
});

const sharesSchema = z.object({
  held: z.int().describe('How many of the `stages` earn a share.'),
  stages: z.int(),
  rest: z.enum(['earned', 'open']).nullable().describe('The share for writing and repeated passes, if there is one.'),
  submission: z.uuid().nullable().describe('The one that earned those shares.'),
  awaitsReview: z.boolean().optional().describe('True if an acceptance would earn one more share.'),
});

const markedSchema = z.object({
  met: z.number().describe('How many of the rubric’s `lines` are met. One that is partly met counts half.'),
  lines: z.int(),
  awaitsReview: z.boolean().optional().describe('True if a text that awaits review could earn more.'),
});

const adjustmentSchema = z.object({
  points: z.number().nullable(),
  dueAt: time.nullable(),
  reason: z.string(),
  at: time,
});

const examSchema = z.object({
  state: z.enum(['upcoming', 'due', 'running', 'sat', 'missed']).describe('`due`: they may start it now.'),
  sitting: z.int().nullable().describe('The one that counts: 1, or more for a resit. Null until they start.'),
  attempt: z.uuid().nullable(),
  submission: z.uuid().nullable().describe('The best one that arrived in time.'),
});

const assignmentId = z
  .string()
  .describe('The kata’s slug for its first assignment, then `raft-election--2` and so on.');

const withheldSchema = z.object({
  assignment: assignmentId,
  kata: z.string(),
  why: z
    .string()
    .describe('`verdict`, `our-error`, an exam’s running `attempt` or open `window`, `not-shared`, or `exempt`.'),
});

const gradeSchema = z.object({
  assignment: assignmentId,
  kata: z.string(),
  title: z.string(),
  points: z.number(),
  state: z.enum(['met', 'in-review', 'returned', 'no-sentence', 'open']),
  metAt: time.nullable(),
  opensAt: time.nullable().describe('This learner’s own, like `dueAt` and `closesAt`. Earlier attempts earn nothing.'),
  dueAt: time.nullable(),
  closesAt: time.nullable().describe('Later work earns nothing.'),
  outside: z
    .string()
    .optional()
    .describe('`early` or `after-close`, if work outside the window would have earned more.'),
  lateness: z.enum(['not-late', 'overdue', 'late', 'excused']).describe('`overdue`: the work is still missing.'),
  earned: z.number().optional().describe('What the work earns without adjustments.'),
  missing: z.array(z.string()).optional().describe('What the work lacks, such as `pass`, `sentence` or `review`.'),
  shares: sharesSchema.nullable().optional().describe('Null without partial credit, and for a kata without stages.'),
  marked: markedSchema.optional().describe('Present if a reviewer’s marks earn points. A line is worth half a stage.'),
  late: z
    .object({ onTime: z.number(), gained: z.number(), percent: z.int() })
    .optional()
    .describe(
      'Present if late work earns a percentage: `earned` is `onTime` and `percent` of what was `gained` later.',
    ),
  adjusted: z
    .enum(['no', 'yes', 'overtaken'])
    .optional()
    .describe('Whether an instructor set `points`. `overtaken`: later work would earn more.'),
  adjustments: z
    .array(adjustmentSchema)
    .optional()
    .describe('Oldest first. The latest points count, and are scaled to today’s worth.'),
  movedMinutes: z.number().optional().describe('How far extra and granted minutes have moved `dueAt`.'),
  exam: examSchema.optional().describe('Present if the assignment is supervised.'),
});

export const gradebookRowSchema = z.object({
  account: z.uuid().nullable().describe('Null if they have not joined, or have left.'),
  studentId: z.string().nullable(),
  section: z.string().nullable(),
  name: z.string(),
  email: z.string(),
  offRoster: z.boolean().describe('Whether the cohort has a roster that lacks them.'),
  left: z.boolean().optional().describe('Whether they left or were dismissed. They may still have grades.'),
  ungraded: z
    .enum(['not joined', 'left', 'not shared', 'pending'])
    .nullable()
    .describe('Why `total` and `grades` are null. `pending` also covers an exemption: see `ownTotal`.'),
  total: z.number().nullable().describe('Of all assignments, including those in `furtherGrades`.'),
  ownTotal: z
    .object({ points: z.number(), outOf: z.number() })
    .nullable()
    .describe('The total and its maximum, both without the assignments from which they are exempt.'),
  grades: z.array(gradeSchema).nullable().describe('One for each of `katas`, in that order.'),
  withheld: z
    .array(withheldSchema)
    .optional()
    .describe('Present if `grades` is null only because of these katas, or of `furtherWithheld`.'),
  otherGrades: z.array(gradeSchema).optional().describe('Beside `withheld`: the grades in the other katas.'),
  furtherGrades: z
    .array(gradeSchema)
    .describe('Those in a kata’s second and later assignments, unless they are withheld.'),
  furtherWithheld: z.array(withheldSchema).describe('Such assignments whose grades are withheld.'),
});

export const gradebookSchema = z.object({
  katas: z
    .array(z.object({ kata: z.string(), points: z.number() }))
    .describe('The first assignment on each of the course’s katas, and its worth.'),
  assignments: z
    .array(
      z.object({
        assignment: assignmentId,
        kata: z.string(),
        title: z.string(),
        points: z.number(),
        kataName: z.string().nullable().describe('The slug in kata.json, if the kata is the cohort’s own.'),
      }),
    )
    .describe('All of them: those in `katas`, and then the further ones.'),
  ...pageSchema(gradebookRowSchema).shape,
});

export const exportFiles = [
  ...['matrix', 'attempts', 'submissions'].flatMap((table) => [`${table}.csv`, `${table}.json`]),
  ...['.xlsx', '.csv', '-canvas.csv', '-moodle.csv', '-brightspace.csv'].map((ending) => `gradebook${ending}`),
];

export const exportRowsSchema = z.array(z.record(z.string(), z.union([z.string(), z.number(), z.boolean(), z.null()])));
