/**
 * The change log's entries: one kind for each thing that an operator or instructor can do to someone else's account or
 * work, and for what learners can do to their own row in a gradebook.
 */
import { z } from 'zod';

const date = z.string().nullable();
const nothing = z.object({});

/** Names an assignment. Earlier versions had one per kata, and no titles. */
const about = z.object({ kata: z.string(), title: z.string().optional() });
const value = z.union([z.string(), z.number(), z.boolean(), z.array(z.string()).readonly()]).nullable();

/** A cohort's own kata, by its title at the time. Only the cohort's managers read these rows. */
const ownKata = z.object({ kata: z.string(), title: z.string() });

/** `points` and `due` are null if the adjustment did not set them. Erasing the learner removes the reason. */
const adjustment = about.extend({
  points: z.object({ from: z.number(), to: z.number() }).nullable(),
  due: z.object({ from: date, to: date }).nullable(),
  exempt: z.boolean().optional(),
  reason: z.string().optional(),
});

/** The title of the kata that an exam's window asks in place of the assignment's. */
const otherKata = z.string().optional();

/** The stored details of each kind. These schemas also read old rows, so only ever add optional fields. */
export const changeDetails = {
  // The installation.
  'account-removed': nothing,
  'account-restored': nothing,
  /** At the terminal. Without the addresses, which an erasure would have to find. */
  'email-changed': nothing,
  'account-erased': nothing,
  /** By the site itself, after a restore or a crash. */
  'erasure-repeated': nothing,
  /** Without the reason, which goes with the account. */
  'erasure-declined': nothing,
  'operator-made': nothing,
  'operator-dismissed': nothing,
  'password-link-made': nothing,
  /** At the terminal. */
  'password-reset': nothing,
  'text-imported': z.object({ incident: z.string(), words: z.int() }),
  'text-undone': z.object({ incident: z.string() }),
  'text-removed': z.object({ incident: z.string() }),

  // A cohort and who is in it.
  /** `from` is the name of the cohort whose course it copied. */
  'cohort-made': z.object({ name: z.string(), from: z.string().optional() }),
  'cohort-renamed': z.object({ from: z.string(), to: z.string() }),
  'cohort-archived': nothing,
  'cohort-restored': nothing,
  'code-replaced': nothing,
  /** Also when an instructor becomes an assistant, or the reverse. */
  'instructor-appointed': z.object({ assistant: z.boolean().optional() }),
  'instructor-left': nothing,
  'instructor-dismissed': nothing,
  'learner-dismissed': nothing,
  'learner-left': nothing,
  'learner-rejoined': nothing,
  /** Only if the gradebook uses their account's address. */
  'learner-changed-email': nothing,
  /** `unlisted`: people of an earlier roster that this one lacks. */
  'roster-imported': z.object({ added: z.int(), updated: z.int(), unlisted: z.int() }),
  'invitation-corrected': z.object({ from: z.string(), to: z.string() }),
  /** The change is about the learner, who had joined by the join code. */
  'invitation-matched': z.object({ email: z.string() }),
  'invitations-mailed': z.object({ count: z.number() }),
  'invitation-replaced': z.object({ email: z.string() }),
  /** With the id, an erasure also finds the entry in a restored backup. */
  'invitation-removed': z.object({ email: z.string(), id: z.string().optional() }),

  // Platforms, by their names, and their courses, by their titles.
  'platform-added': z.object({ name: z.string() }),
  'platform-saved': z.object({ name: z.string() }),
  'platform-removed': z.object({ name: z.string() }),
  'person-unlinked': z.object({ name: z.string() }),
  'course-linked': z.object({ title: z.string() }),
  'course-unlinked': z.object({ title: z.string() }),
  'grades-resumed': z.object({ title: z.string() }),
  'grades-resent': z.object({ title: z.string() }),
  'zeros-sent': z.object({ title: z.string() }),
  'zeros-withdrawn': z.object({ title: z.string() }),
  'ways-in-closed': nothing,
  /** Only earlier versions logged it. */
  'assistant-arrived': nothing,
  'staff-asked': nothing,
  'staff-declined': nothing,
  'learner-admitted': nothing,
  'learner-off-platform': nothing,

  // What instructors tell a whole cohort.
  'notice-posted': z.object({ text: z.string() }),
  'notice-removed': nothing,
  'rule-note-saved': z.object({ kata: z.string(), rule: z.string(), text: z.string() }),
  'rule-note-removed': z.object({ kata: z.string(), rule: z.string() }),

  // A cohort's own katas.
  'kata-uploaded': ownKata,
  'kata-solutions-set': ownKata.extend({ shown: z.boolean() }),
  /** Only earlier versions wrote it. */
  'kata-regraded': ownKata,
  'kata-withdrawn': ownKata,
  'kata-restored': ownKata,
  'kata-deleted': ownKata,

  // Work and time.
  'zone-set': z.object({ from: z.string(), to: z.string() }),
  /** `terms` lists the differences, from the defaults if it is new. A secret term has no values. */
  'assignment-saved': about.extend({
    isNew: z.boolean(),
    terms: z.array(z.object({ term: z.string(), from: value.optional(), to: value.optional() })),
  }),
  'assignment-removed': about,
  'assignment-restored': about,
  /** Only an own kata has a `version`. `excluded` has the ids of the rules that were left out. */
  'assignment-regraded': about.extend({
    version: z.int().optional(),
    excluded: z.array(z.string()),
    withLosses: z.boolean(),
  }),
  // Only earlier versions wrote the next nine, and the first four about exams.
  'dates-set': z.object({ kata: z.string(), opens: date, due: date }),
  'dates-removed': z.object({ kata: z.string() }),
  'kata-set': z.object({ kata: z.string() }),
  'kata-unset': z.object({ kata: z.string() }),
  'kata-locked': z.object({ kata: z.string() }),
  'kata-unlocked': z.object({ kata: z.string() }),
  'partial-credit-set': z.object({ kata: z.string(), partial: z.boolean() }),
  'points-set': z.object({ kata: z.string(), from: z.int(), to: z.int() }),
  /** Empty for every language. */
  'languages-set': z.object({ languages: z.array(z.string()) }),
  'solutions-set': z.object({ closedUntilPass: z.boolean() }),
  'personal-incidents-set': z.object({ allowed: z.boolean() }),
  /** `incidents` is empty for all. `titles` names the cohort's own by slug: only its managers read these rows. */
  'incidents-chosen': z.object({ incidents: z.array(z.string()), titles: z.record(z.string(), z.string()) }),
  'incident-added': z.object({ title: z.string() }),
  'incident-edited': z.object({ title: z.string(), changed: z.array(z.enum(['title', 'url', 'text', 'key'])) }),
  'incident-withdrawn': z.object({ title: z.string() }),
  'incident-offered': z.object({ title: z.string() }),
  'extra-time-set': z.object({ percent: z.int(), minutes: z.int() }),
  'grade-adjusted': adjustment,
  'adjustment-undone': adjustment,
  /** Only earlier versions wrote it. */
  'lateness-excused': z.object({ kata: z.string() }),
  'excuse-withdrawn': about,
  'minutes-granted': about.extend({ attempt: z.string(), minutes: z.int() }),
  /** Written by `npm run regrade`. `outcome` is that of the wrong verdict. */
  'pass-added': z.object({ kata: z.string(), submission: z.string(), outcome: z.string() }),
  /** Written by either kind of regrade, for each cohort: what the work earns, and the `adjusted` points if they stand instead. */
  'points-regraded': about.extend({ from: z.number(), to: z.number(), adjusted: z.number().nullable() }),
  /** Without its text, which instructors see only while the learner shares their work. */
  'comment-written': z.object({ kata: z.string(), submission: z.string() }),
  'request-closed': z.object({ kata: z.string(), submission: z.string() }),
  'text-reviewed': z.object({ kata: z.string(), writing: z.string(), outcome: z.enum(['accepted', 'returned']) }),

  // Exams.
  'exam-set': z.object({ kata: z.string(), minutes: z.int(), fromMemory: z.boolean(), hints: z.boolean() }),
  'exam-unset': z.object({ kata: z.string() }),
  /** Without the code. */
  'room-code-set': z.object({ kata: z.string() }),
  'room-code-removed': z.object({ kata: z.string() }),
  /** Without a section, the window is that of the learner whom the change is about. */
  'window-set': about.extend({
    section: z.string().nullable(),
    opens: date,
    due: date.optional(),
    closes: date,
    otherKata,
  }),
  'window-removed': about.extend({ section: z.string().nullable() }),
  'browser-admitted': about.extend({ attempt: z.string() }),
  'exam-reopened': about.extend({ attempt: z.string(), minutes: z.int() }),
  'resit-allowed': about.extend({ opens: z.string(), closes: z.string(), otherKata }),
  'exam-released': about.extend({ what: z.enum(['verdicts', 'practice']), released: z.boolean(), otherKata }),
} as const satisfies Record<string, z.ZodType>;

export type ChangeKind = keyof typeof changeDetails;

export type ChangeOf<Kind extends ChangeKind = ChangeKind> = {
  [Each in Kind]: { kind: Each; detail: z.infer<(typeof changeDetails)[Each]> };
}[Kind];
