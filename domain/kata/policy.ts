/** Who may do what with a cohort's own kata. Pure functions. */
import type { Kata, Ownership } from '#content/kata-definition/kata.ts';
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
  /** Whether they have finished an exam on it that others may still write. */
  hasSat: boolean;
}

/** An operator who learns in the cohort is a learner there. */
const isStaff = ({ operator, role }: Pick<Ties, 'operator' | 'role'>): boolean =>
  role === 'instructor' || (operator && role !== 'learner');

/** Null if the reader may not know that it exists. */
export function accessOf({ operator, role, isSet, hasWork, hasClock, hasSat }: Ties): Ownership['access'] | null {
  if (isStaff({ operator, role })) return 'staff';
  if (hasSat) return 'sat';
  if (isSet || hasClock) return 'open';
  return hasWork ? 'past' : null;
}

/** Covers its texts, its solutions, and all work on it but an exam's. The kata must have been looked up for a reader. */
export function mayUseKata({ own }: Kata): Decision {
  if (!own || own.access === 'staff' || own.access === 'open') return allowed;
  return own.access === 'sat'
    ? denied('This kata is closed until the exam is over for everyone.')
    : denied('Your course no longer sets this kata.');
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
