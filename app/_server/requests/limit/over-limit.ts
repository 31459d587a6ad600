/** What a user reads after exceeding a rate limit. */
import { refused, type Refused } from '#server/refusal.ts';
import { tryAgainIn } from './in-words.ts';
import { limits } from './limits.ts';

const attempts = 'Too many attempts started.';
const tries = 'Too many tries.';
const requests = 'Too many requests.';
const submissions = 'Too many submissions.';

const reasons = {
  adjustments: 'Too many adjustments.',
  announcements: 'Too many changes.',
  attempts,
  comments: 'Too many comments.',
  conversationMarks: requests,
  examStarts: attempts,
  grants: requests,
  invitationsByAddress: 'Too many links were tried from your network.',
  joining: tries,
  kataUploads: 'Too many uploads.',
  launchByAddress: 'Too many launches came from your network.',
  mailings: 'Too many emails.',
  ownData: 'Too many downloads.',
  ownEmail: 'Too many changes.',
  ownPassword: tries,
  passwordLinksByAddress: tries,
  passwordRequestsByAddress: requests,
  positions: 'You’re moving too quickly.',
  quotations: requests,
  records: requests,
  rosters: 'Too many lists.',
  runs: 'Too many runs.',
  setUpByAddress: tries,
  signUpByAddress: 'Too many accounts were created from your network.',
  spottings: 'You’re answering too quickly.',
  submissions,
  wins: tries,
  writings: submissions,
} satisfies Partial<Record<keyof typeof limits, string>>;

export type LimitName = keyof typeof reasons;

/** Counts one try for `key`. Returns null if the limit allows it, or else a refusal that says how long to wait. */
export async function overLimit(name: LimitName, key: string): Promise<Refused | null> {
  const taken = await limits[name].take(key);
  return taken.kind === 'exceeded' ? refused(`${reasons[name]} ${tryAgainIn(taken.retryInMs)}.`) : null;
}
