/**
 * Who wrote each time column, up to 0bcd02d5. Mending always runs on that release's schema, so later tables do not
 * belong here. In the SQL below, `own` is the row at hand.
 *
 * These are true and missing on purpose: the job queue, and what SQL's `now()` wrote in `_prisma_migrations`, `Worker`,
 * `AddedLanguage`, `JudgingShare`, `Inspection` and `Regrade.addedAt`.
 */
import { areClose, isVersion7, timeOfId, unshifted } from './shift.ts';

interface TimeColumn {
  /** A stored time from when the column was written, if its own value may be far from that. */
  writtenAt?: string;
  /** A condition for rows that got a true time by another way than Prisma. */
  isTrue?: string;
  /** Where a skipped hour lets two times fit, takes the later, as the earlier version did when it read the column. */
  takesLater?: boolean;
}

export interface TimeTable {
  /** A UUID column that was made before any of the row's times. */
  id?: string;
  columns: Record<string, TimeColumn>;
}

const atCreation: TimeColumn = { writtenAt: 'own."createdAt"' };

/** A timed attempt's times move together, so that its work stays on the same side of its deadline. */
const withAttempt = (column: string): TimeColumn => ({
  writtenAt: `(select "startedAt" from "Attempt"
    where id = own."attemptId" and own."${column}" between "startedAt" and "deadlineAt" + interval '1 minute')`,
});

/** An earlier end than the site enforced would turn accepted work into overtime. */
const attemptEnd: TimeColumn = {
  writtenAt: 'case when own."deadlineAt" is not null then own."startedAt" end',
  takesLater: true,
};

// `seed:demo` and 0bcd02d5's roster import sent their rows as JSON, whose times have an offset.
const isSeededSubmission = `own."accountId" in (select id from "Account" where demo)
  and ${areClose('own."createdAt"', timeOfId('own.id'))}`;
const isSeededDraft = `${isVersion7('own.tab')} and own."attemptId" in (
  select attempt.id from "Attempt" attempt join "Account" account on account.id = "accountId" where demo)`;
const isImported = `not ${isVersion7('own.id')}`;
const hadJoined = `exists (select from "Membership" where "cohortId" = own."cohortId" and "accountId" = own."accountId"
  and own."joinedAt" in (${unshifted('"joinedAt"')}, ${unshifted('"leftAt"')}))`;

/** An id that only a ledger knew was noted with `now()`, and without a change. */
const isFromLedger = `not exists (select from "Change"
  where kind in ('account-erased', 'erasure-repeated') and ${areClose('at', 'own."erasedAt"')})`;

/** In the order of mending: a table comes before those whose stored times it reads. */
export const timeTables: Readonly<Record<string, TimeTable>> = {
  Draft: { id: 'attemptId', columns: { savedAt: { ...withAttempt('savedAt'), isTrue: isSeededDraft } } },
  Grant: { id: 'id', columns: { grantedAt: withAttempt('grantedAt') } },
  HintUse: { id: 'attemptId', columns: { openedAt: withAttempt('openedAt') } },
  Submission: {
    id: 'id',
    columns: {
      createdAt: { ...withAttempt('createdAt'), isTrue: isSeededSubmission },
      judgedAt: { ...atCreation, isTrue: isSeededSubmission },
    },
  },
  Writing: { id: 'id', columns: { createdAt: withAttempt('createdAt') } },
  Attempt: { id: 'id', columns: { startedAt: {}, deadlineAt: attemptEnd, endedAt: attemptEnd } },
  Invitation: {
    columns: {
      invitedAt: { isTrue: isImported },
      joinedAt: { isTrue: `${isImported} and ${hadJoined}` },
      unlistedAt: { isTrue: `${isImported} and own."unlistedAt" - own."invitedAt" between '0' and '1 second'` },
    },
  },
  Membership: { columns: { joinedAt: {}, leftAt: {}, sharesSince: {}, declinedAt: {} } },
  Erasure: { columns: { erasedAt: { isTrue: isFromLedger } } },
  Change: { id: 'id', columns: { at: {} } },
  Account: { id: 'id', columns: { createdAt: {}, emailConfirmedAt: {}, passwordAskedAt: {}, removedAt: {} } },
  Cohort: { id: 'id', columns: { createdAt: {}, closedAt: {}, noticeAt: {} } },
  Comment: { id: 'id', columns: { createdAt: {} } },
  CompletionRecord: { id: 'id', columns: { issuedAt: {}, withdrawnAt: {} } },
  Conversation: { id: 'id', columns: { waitingSince: {}, unreadSince: {} } },
  ErasureRequest: { columns: { askedAt: {}, declinedAt: {} } },
  Excuse: { columns: { excusedAt: {} } },
  Identity: { columns: { linkedAt: {}, signedOnAt: {} } },
  LeisureDraft: { columns: { savedAt: {} } },
  Mail: { columns: { createdAt: {}, dueAt: atCreation, triedAt: {} } },
  OwnIncident: { id: 'id', columns: { createdAt: {}, withdrawnAt: {} } },
  PasswordLink: { columns: { createdAt: {}, expiresAt: atCreation, usedAt: {} } },
  PersonalToken: { id: 'id', columns: { createdAt: {}, expiresAt: atCreation, usedAt: {} } },
  PublisherText: { columns: { importedAt: {} } },
  PublisherTextUndo: { columns: { importedAt: {} } },
  QuotaUse: { columns: { dayFrom: {} } },
  Regrade: { columns: { at: {} } },
  Review: { id: 'id', columns: { createdAt: {} } },
  RuleNote: { columns: { savedAt: {} } },
  Run: { id: 'id', columns: { createdAt: {} } },
  SavedRemark: { id: 'id', columns: { savedAt: {} } },
  Session: {
    columns: { startedAt: {}, seenAt: {}, endedAt: {}, provedAt: {}, endsBy: { writtenAt: 'own."startedAt"' } },
  },
  SetUpLink: { columns: { expiresAt: {}, usedAt: {} } },
  Spotting: { id: 'id', columns: { answeredAt: {} } },
  Win: { columns: { wonAt: {}, firstWonAt: {} } },
};
