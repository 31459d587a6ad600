/** Every rate limit of the site. A class of two hundred behind one address must not notice the ones by address. */
import { createHash } from 'node:crypto';
import { createLimiter, createLocalLimiter } from './limiter.ts';
import { countedTries } from './slow-down.ts';

const minute = 60;
const hour = 60 * minute;

export const limits = {
  /** Failed tries for an e-mail from one address; a right password starts anew. */
  signInByEmailAndAddress: createLimiter('sign-in', 5, 10 * minute),
  /** Failed tries for an account from a browser with which it has signed in before. */
  signInByBrowser: createLimiter('sign-in-browser', 10, 10 * minute),
  /** These two only slow down (slow-down.ts). Failed tries for an e-mail, wherever they came from. */
  signInsOfAccount: createLimiter('sign-in-email', countedTries, 10 * minute),
  /** Failed tries from an address, whoever they were for. */
  signInsOfAddress: createLimiter('sign-in-address', countedTries, 10 * minute),
  /** Wrong current passwords of somebody who is signed in. */
  ownPassword: createLimiter('own-password', 10, 10 * minute),
  signUpByAddress: createLimiter('sign-up-address', 300, hour),
  /** Tries with a wrong set-up token. */
  setUpByAddress: createLimiter('set-up-address', 20, 10 * minute),
  /** Tries with a link for a new password that sets none. */
  passwordLinksByAddress: createLimiter('password-link-address', 20, 10 * minute),
  /** Requests for a new password. */
  passwordRequestsByAddress: createLimiter('password-request-address', 300, hour),
  /** Addresses that somebody who is signed in tries to take for themself: each answer tells whether another account has it. */
  ownEmail: createLimiter('own-email', 10, hour),
  /** Downloads of all one's data, each of which reads every draft and verdict. */
  ownData: createLimiter('own-data', 10, hour),
  submissions: createLimiter('submission', 30, minute),
  runs: createLimiter('run', 60, minute),
  attempts: createLimiter('attempt', 30, minute),
  grants: createLimiter('grant', 300, minute),
  /** Twenty tabs of one learner that all type without a pause. */
  drafts: createLocalLimiter('draft', 600, minute),
  /** Drafts of somebody who has used up their daily quota. */
  draftsOverQuota: createLocalLimiter('draft-over-quota', 1, minute),
  /** Prose handed in outside a sitting. */
  writings: createLimiter('writing', 20, minute),
  /** Quotations compared with a publisher's text, after each pause in typing. */
  quotations: createLocalLimiter('quotation', 60, minute),
  /** Answers in the spotting drill. */
  spottings: createLimiter('spotting', 30, minute),
  /** Records of completion made. */
  records: createLimiter('record', 10, hour),
  /** Links to records that lead nowhere. Of their tokens there are 2¹²⁸: this spares the database, and guards no secret. */
  recordsByAddress: createLocalLimiter('record-address', 300, 10 * minute),
  /** Tries at join codes, of which there are 2⁴⁰. */
  joining: createLimiter('joining', 10, minute),
  /** Links of invitations that lead nowhere. Of their codes there are 2⁶⁰, and who tries them has no account. */
  invitationsByAddress: createLimiter('invitation-address', 300, 10 * minute),
};

/** An e-mail as a counter's key: of fixed length, and nobody's address in a table of counters. */
export const emailKey = (email: string): string => createHash('sha256').update(email).digest('base64url');
