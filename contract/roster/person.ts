import type { Delivery } from '../installation/mail-delivery.ts';

/** Someone known to a cohort, either from a roster or as a member. */
export interface Person {
  /** The invitation's id. Null for someone who joined by the join code and was never on a roster. */
  invitation: string | null;
  /** The name and email from the roster, or else from their account. */
  name: string;
  email: string;
  /** From the roster. Null if no list has given them. */
  studentId: string | null;
  username: string | null;
  section: string | null;
  /** Their account, once they have joined. `confirmed`: they have proved that its address is theirs. */
  account: { id: string; email: string; confirmed: boolean } | null;
  place: 'invited' | 'learner' | 'instructor' | 'left';
  /** Whether they are on the latest roster, or were never on one. */
  listed: boolean;
  /** The link's code, in groups. Null if the link no longer works. */
  code: string | null;
  /** When they were invited, or joined. */
  sinceMs: number;
  /** Null if their link has not been emailed. Absent unless the site could email it. */
  mail?: Delivery | null;
  /** Whether a platform's class list has named them, and whether their section still follows it. */
  onPlatform?: boolean;
  followsPlatform?: boolean;
  /** Only for a member of a linked cohort. `email` is what the platform gave when they linked their account. */
  link?: { kind: 'linked'; email: string | null } | { kind: 'unlinked'; isResolved: boolean };
}

/**
 * Whether this person should be sent their link now. Someone dropped from the list keeps their link, but is not sent it
 * again.
 */
export const awaited = ({ code, listed }: Person): boolean => code !== null && listed;

/** Whether they joined by the join code, and no row of the roster is known to be theirs. They may have left. */
export const isUnmatched = ({ place, invitation }: Person): boolean => place !== 'instructor' && invitation === null;

/** Whether their account is not linked to the cohort's platform, and staff have neither matched nor dismissed it. */
export const isUnresolved = ({ link }: Person): boolean => link?.kind === 'unlinked' && !link.isResolved;

/** Whether the site could email their link, and it has neither reached their address nor is on its way. */
export const isUnmailed = ({ listed, email, mail }: Person): boolean =>
  listed && mail !== undefined && (mail?.email !== email || mail.state === 'failed');
