/** Who may do what with a cohort's own kata. Pure functions. */
import type { Kata, Ownership, Wait } from '#content/kata-definition/kata.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import type { CohortRole } from '#prisma/generated/client.ts';
import { allowed, denied, type Decision } from '../decision.ts';

/** What ties a reader to an own kata. */
export interface Ties {
  operator: boolean;
  /** In the kata's cohort. Null if they are not in it. */
  role: CohortRole | null;
  /** Whether their course has an assignment on it whose kata they may know by now. */
  isSet: boolean;
  /** Whether they have an attempt at it, and below it one whose clock is running. */
  hasWork: boolean;
  hasClock: boolean;
  /** Set if an exam keeps it closed to them. */
  awaits: Wait | undefined;
}

/** An operator who learns in the cohort is a learner there. */
const isStaff = ({ operator, role }: Pick<Ties, 'operator' | 'role'>): boolean =>
  role === 'instructor' || (operator && role !== 'learner');

/** Null if the reader may not know that it exists. */
export function accessOf({ operator, role, isSet, hasWork, hasClock, awaits }: Ties): Ownership['access'] | null {
  if (isStaff({ operator, role })) return 'staff';
  if (awaits && (isSet || hasWork)) return 'sat';
  if (isSet || hasClock) return 'open';
  return hasWork ? 'past' : null;
}

/** Completes a sentence such as "This kata is closed". A repeater must not hear that the other cohort examines it. */
export const waitWords: Record<Wait, string> = {
  verdicts: 'until your instructor releases the exam',
  practice: 'until your instructor releases it for practice',
  others: 'until the exam is over for everyone',
  copy: 'while another cohort uses it',
};

/** Whether an exam keeps the reader from their own work on the kata, and from what others have said about it. */
export const withholdsWork = (awaits: Wait | undefined): awaits is Exclude<Wait, 'practice'> =>
  awaits !== undefined && awaits !== 'practice';

/** Covers its texts, its solutions, and all work on it but an exam's. The kata must have been looked up for a reader. */
export function mayUseKata({ own }: Kata): Decision {
  if (!own || own.access === 'staff' || own.access === 'open') return allowed;
  return denied(own.awaits ? `This kata is closed ${waitWords[own.awaits]}.` : 'Your course no longer sets this kata.');
}

/** Covers every new attempt, including an exam's. */
export const mayBeginKata = ({ own }: Kata): Decision =>
  own?.withdrawn ? denied('Your instructor has withdrawn this kata, so it takes no new attempts.') : allowed;

/**
 * Whether sharing shows the reader more of someone's work on a kata than that it exists. `known` is what the lookup
 * gave them for `slug`.
 */
export const showsOthersWork = (slug: string, known: Kata | undefined): boolean =>
  !isOwnKata(slug) || known?.own?.access === 'staff';
