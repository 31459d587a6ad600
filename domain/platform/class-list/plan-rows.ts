/** Finds each person on a class list their row of the roster. Pure. */
import { randomUUID } from 'node:crypto';
import { nameFromAddress } from '#contract/roster/name-from-address.ts';

/** One person, as the platform lists them. It may withhold all but the subject. */
export interface Member {
  subject: string;
  /** Whether it calls them a learner. */
  learns: boolean;
  name: string | null;
  email: string | null;
  section: string | null;
}

export interface Learner {
  id: string;
  subject: string;
  invitationId: string | null;
  account: { id: string; name: string; email: string } | null;
}

export interface Row {
  id: string;
  email: string;
  section: string | null;
  followsPlatform: boolean;
  accountId: string | null;
  /** Whose it is on this platform, through a class list or its account. */
  subject: string | null;
}

export interface RowPlan {
  made: { id: string; name: string; email: string; section: string | null }[];
  /** A learner's id, and the row that becomes theirs. */
  tied: { id: string; invitationId: string }[];
  moved: { id: string; section: string }[];
  /** Rows that the list made for people who turn out to have another. */
  surplus: string[];
}

/** A row stays with its person, so an address that a student edits later moves nobody. */
export function planRows(members: readonly Member[], learners: readonly Learner[], rows: readonly Row[]): RowPlan {
  const plan: RowPlan = { made: [], tied: [], moved: [], surplus: [] };
  const listed = new Map(members.map((member) => [member.subject, member]));
  const sharing = Map.groupBy(members, ({ email }) => email);
  const byEmail = new Map(rows.map((row) => [row.email, row]));
  const bySubject = Map.groupBy(rows, ({ subject }) => subject);
  const taken = new Set(byEmail.keys());

  function findRow({ subject, invitationId, account }: Learner): Row | undefined {
    const own = bySubject.get(subject) ?? [];
    const email = listed.get(subject)?.email;
    const addressed = email && sharing.get(email)!.length === 1 ? byEmail.get(email) : undefined;
    return (
      own.find(({ accountId }) => accountId === account?.id) ??
      own.find(({ id }) => id === invitationId) ??
      own[0] ??
      (addressed?.subject === null ? addressed : undefined)
    );
  }

  for (const learner of learners) {
    const member = listed.get(learner.subject);
    const row = findRow(learner);
    if (row) {
      const before = bySubject.get(learner.subject)?.find(({ id }) => id === learner.invitationId);
      if (row !== before) plan.tied.push({ id: learner.id, invitationId: row.id });
      if (row !== before && before?.followsPlatform && before.accountId === null) plan.surplus.push(before.id);
      const section = member?.section;
      if (section && section !== row.section && (row.followsPlatform || row.section === null))
        plan.moved.push({ id: row.id, section });
    } else if (member) {
      const email = [member.email, learner.account?.email].find((one) => one && !taken.has(one));
      if (!email) continue;
      taken.add(email);
      const id = randomUUID();
      const name = member.name ?? learner.account?.name ?? (nameFromAddress(email) || email).slice(0, 80);
      plan.made.push({ id, name, email, section: member.section });
      plan.tied.push({ id: learner.id, invitationId: id });
    }
  }
  return plan;
}
