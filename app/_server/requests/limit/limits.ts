/** All of the site's rate limits. A class of two hundred behind one address must never hit the per-address limits. */
import { createHash } from 'node:crypto';
import { inspectionsPerMinute } from '#contract/language/inspecting.ts';
import { hourSeconds, minuteSeconds } from '#contract/time-units.ts';
import { createLimiter, createLocalLimiter, type Limit } from './limiter.ts';
import { countedTries } from './slow-down.ts';

/** Named, because the statement that queues a run also counts it (`countingTry`). */
export const runsLimit: Limit = ['run', 60, minuteSeconds];

/** Wrong room codes, per account: a hall shares one address. The wait is short, because the exam's window runs on. */
export const roomCodesLimit: Limit = ['room-code', 5, minuteSeconds];

/** Failed passwords, which sign-in-tries.ts counts. */
export const signInLimits = {
  /** For an email from one address. The right password resets the count. */
  byEmailAndAddress: ['sign-in', 5, 10 * minuteSeconds],
  /** For an account from a browser that has signed in to it before. */
  byBrowser: ['sign-in-browser', 10, 10 * minuteSeconds],
  /** For an email, from any address. This limit and the next only slow tries down (slow-down.ts). */
  ofAccount: ['sign-in-email', countedTries, 10 * minuteSeconds],
  /** From an address, for any account. */
  ofAddress: ['sign-in-address', countedTries, 10 * minuteSeconds],
} as const satisfies Record<string, Limit>;

export const limits = {
  /** Wrong current passwords from a signed-in user. */
  ownPassword: createLimiter('own-password', 10, 10 * minuteSeconds),
  signUpByAddress: createLimiter('sign-up-address', 300, hourSeconds),
  /** Trips to the provider and back, each of which makes the site call it. */
  signOnByAddress: createLimiter('sign-on-address', 3000, 10 * minuteSeconds),
  /** Requests on the way from a platform. A first launch makes four. */
  launchByAddress: createLimiter('launch-address', 10_000, 10 * minuteSeconds),
  /** Uses of one sealed step of a sign-on. The count outlasts the step's cookie, so a copy of that is worthless. */
  signOnStep: createLimiter('sign-on-step', 1, hourSeconds),
  /** Tries with a wrong set-up token. */
  setUpByAddress: createLimiter('set-up-address', 20, 10 * minuteSeconds),
  /** Tries with a password link that does not work. */
  passwordLinksByAddress: createLimiter('password-link-address', 20, 10 * minuteSeconds),
  /** Requests for a new password. */
  passwordRequestsByAddress: createLimiter('password-request-address', 300, hourSeconds),
  /** Emails that a signed-in user tries to switch to. Each answer reveals whether another account has that email. */
  ownEmail: createLimiter('own-email', 10, hourSeconds),
  /** Downloads of a user's own data, each of which reads every draft and verdict. */
  ownData: createLimiter('own-data', 10, hourSeconds),
  submissions: createLimiter('submission', 30, minuteSeconds),
  runs: createLimiter(...runsLimit),
  /** Requests with any of an account's tokens. */
  apiRequests: createLimiter('api', 300, minuteSeconds),
  /** Exports through the API, each of which reads a whole cohort's work. */
  apiExports: createLimiter('api-export', 30, minuteSeconds),
  /** Sources that an editor has compiled, for its marks or to format them. */
  inspections: createLocalLimiter('inspection', inspectionsPerMinute, minuteSeconds),
  /** Reports from an exam's open pages. */
  presence: createLocalLimiter('presence', 240, minuteSeconds),
  attempts: createLimiter('attempt', 30, minuteSeconds),
  /** A whole hall presses Start at once. A sitting can start only once, and room codes have their own count. */
  examStarts: createLocalLimiter('exam-start', 30, minuteSeconds),
  grants: createLimiter('grant', 300, minuteSeconds),
  /** Adjustments saved or undone, each for any number of learners. */
  adjustments: createLimiter('adjustment', 60, minuteSeconds),
  /** Changes to notices and notes on rules, each of which reaches a whole cohort's open pages. */
  announcements: createLimiter('announcement', 30, minuteSeconds),
  /** Requests to email invitations, or a test. domain/mail/outbox.ts limits links by their recipient. */
  mailings: createLimiter('mailing', 60, 10 * minuteSeconds),
  /** Uploads of katas, each of which may keep a worker busy with its check. */
  kataUploads: createLimiter('kata-upload', 60, 10 * minuteSeconds),
  /** Lists read for a preview, each in a process of its own. */
  rosters: createLocalLimiter('roster', 60, minuteSeconds),
  /** Enough for one learner typing non-stop in twenty tabs. */
  drafts: createLocalLimiter('draft', 600, minuteSeconds),
  /** Runs that played in a browser under a clock, and whose code the site keeps. */
  browserRuns: createLocalLimiter('browser-run', 60, minuteSeconds),
  /** Drafts from a learner who has used up their daily quota. */
  draftsOverQuota: createLocalLimiter('draft-over-quota', 1, minuteSeconds),
  /** Prose submitted outside an attempt. */
  writings: createLimiter('writing', 20, minuteSeconds),
  /** Quotations compared with a publisher's text, after each pause in typing. */
  quotations: createLimiter('quotation', 60, minuteSeconds),
  /** Questions, answers and other comments on submissions. */
  comments: createLimiter('comment', 60, 10 * minuteSeconds),
  /** Requests that are withdrawn or marked as answered, and conversations that are seen. */
  conversationMarks: createLimiter('conversation-mark', 120, minuteSeconds),
  /** Answers in the spotting drill. */
  spottings: createLimiter('spotting', 30, minuteSeconds),
  /** Claims to have won a level of Break it, each of which the site plays again. */
  wins: createLimiter('win', 30, minuteSeconds),
  /** Moves that the site plays for a browser whose worker fails. */
  positions: createLimiter('position', 240, minuteSeconds),
  /** Requests to create a record. A learner may replace all six in one visit. */
  records: createLimiter('record', 20, hourSeconds),
  /**
   * Invalid links to completion records. There are 2¹²⁸ tokens, so this spares the database rather than guarding a
   * secret.
   */
  recordsByAddress: createLocalLimiter('record-address', 300, 10 * minuteSeconds),
  /** Tries at join codes, of which there are 2⁴⁰. */
  joining: createLimiter('joining', 10, minuteSeconds),
  /** Invalid invitation links. There are 2⁶⁰ codes, and a guesser needs no account. */
  invitationsByAddress: createLimiter('invitation-address', 300, 10 * minuteSeconds),
};

/** Hashes an email into a counter's key, so that keys have a fixed length and the table holds no addresses. */
export const emailKey = (email: string): string => createHash('sha256').update(email).digest('base64url');
