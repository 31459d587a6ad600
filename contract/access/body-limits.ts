/**
 * How large a request's body may be. The server enforces this before the site parses anything
 * (ops/server/front/admit-body.ts). A test checks that every route that takes a body has a row.
 */

export type BodyLimit =
  /**
   * The server reads the body first. Parsing costs time per value rather than per byte, so `values` limits the array
   * items and object members in a body of JSON.
   */
  | { kind: 'parsed'; bytes: number; values: number }
  /** A file. Its route reads it after checking who sent it, so that a visitor cannot fill the site's memory. */
  | { kind: 'file'; bytes: number };

const kibibyte = 1024;
const mebibyte = 1024 * kibibyte;

/** For every address without a row, known or not, and for a form at any address but a file's. */
export const usualLimit = { kind: 'parsed', bytes: 32 * kibibyte, values: 1000 } as const satisfies BodyLimit;

/** A draft holds 256 KiB each of source and prose, and JSON may escape one byte as six. */
export const draftLimit = { ...usualLimit, bytes: 4 * mebibyte } as const satisfies BodyLimit;

/** The same from one of our pages, whose prose is no larger in a request than in a draft. */
export const workLimit = { ...usualLimit, bytes: 2 * mebibyte } as const satisfies BodyLimit;

/** One source of 64 KiB. */
export const sourceLimit = { ...usualLimit, bytes: 400 * kibibyte } as const satisfies BodyLimit;

/** A list of 1 MB, or 2,000 rows of eight values and the invitations that they replace. */
export const rosterLimit = { ...workLimit, values: 22_000 } as const satisfies BodyLimit;

/** A kata's 35 files of 64 KiB, with their paths. Its pictures fit too, unless JSON escapes most of the texts. */
export const pushLimit = { ...usualLimit, bytes: 14 * mebibyte } as const satisfies BodyLimit;

export const reportLimit = { kind: 'file', bytes: 50 * mebibyte } as const satisfies BodyLimit;

/** Generous, because an archive may also hold .git and node_modules. */
export const kataArchiveLimit = { kind: 'file', bytes: 20 * mebibyte } as const satisfies BodyLimit;

/** Keyed as `addresses` is. A page's row applies to the server actions that the page calls. */
export const bodyLimits: Readonly<Record<string, BodyLimit>> = {
  'POST /api/auth/[...nextauth]': usualLimit,
  'POST /api/lti/login': usualLimit,
  // Canvas's token may list 1,000 earlier courses.
  'POST /api/lti/launch': { ...usualLimit, bytes: 96 * kibibyte },
  'POST /api/lti/frames/[code]': usualLimit,
  'PUT /api/drafts/[attempt]': draftLimit,
  'PUT /api/drafts/[attempt]/run': sourceLimit,
  'PUT /api/drafts/leisure/[kind]/[of]': draftLimit,
  'POST /api/submissions': workLimit,
  'POST /api/v1/submissions': workLimit,
  'POST /api/v1/cohorts/[id]/katas': pushLimit,
  'POST /api/runs': workLimit,
  'POST /api/inspections': sourceLimit,
  'POST /api/exam/start': usualLimit,
  'POST /api/exam/presence': usualLimit,
  'POST /api/levels/[kata]/[level]/wins': usualLimit,
  'POST /api/levels/[kata]/[level]/positions': usualLimit,
  'POST /api/publications/[incident]': reportLimit,
  'POST /api/cohorts/[id]/katas': kataArchiveLimit,

  '/katas/[slug]': workLimit,
  '/katas/[slug]/passed': workLimit,
  '/katas/outage-postmortem/[incident]': workLimit,
  '/writings/[id]': workLimit,
  '/explanations/[kata]': workLimit,
  '/writings/[id]/again': workLimit,
  '/reviews/[id]': workLimit,
  '/cohorts/[id]/incidents/[own]': workLimit,
  // An adjustment, or a grant of time in an exam, may name everyone on a roster.
  '/cohorts/[id]': rosterLimit,
  '/cohorts/[id]/assignments/[assignment]': rosterLimit,
  '/cohorts/[id]/exams/[assignment]': rosterLimit,
  '/cohorts/[id]/people': rosterLimit,
};

/** The refusal. It is ASCII, because Next passes it on to a page only if its media type names no character set. */
export const bodyTooLarge = 'This is too large to send, so nothing was changed. Shorten it and try again.';

/** Whether a server action failed because its request was over the limit. */
export const isTooLarge = (error: unknown): boolean => error instanceof Error && error.message === bodyTooLarge;
