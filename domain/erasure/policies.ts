/**
 * What erasure does to each column that leads to a person. The preview counts by this table, and the erasure follows it
 * from top to bottom. A test compares it with the database's catalogue, so a new column needs a line here.
 */
import { hash } from 'node:crypto';
import { Prisma } from '#prisma/generated/client.ts';
import { isJobAbout, jobData } from '#prisma/queue/writes.ts';
import { passOver } from '../platform/pass-over.ts';
import { erasedName } from './erased-name.ts';
import { namesReviewer, unnameReviewer } from './evidence.ts';
import { listedAs, type Person } from './person.ts';

const { sql, raw } = Prisma;

const erasedFailure = 'The message was removed, because it may have quoted someone whose account has been erased.';

/** `Table.column`. */
type Column = `${string}.${string}`;

export type Policy = {
  column: Column;
  /** Chooses the rows, whether or not the lines above have been applied. */
  where: Prisma.Sql;
  /** Its line in the preview. Working state has none, because it changes while the operator reads. */
  label?: string;
} & (
  | { treatment: 'deleted' | 'untouched' }
  | { treatment: 'unnamed'; set: Prisma.Sql }
  | { treatment: 'rewritten'; rewrite(transaction: Prisma.TransactionClient): Promise<void> }
);

const quoted = (names: string[]): Prisma.Sql => raw(names.map((name) => `"${name}"`).join('.'));
const nameOf = (column: Column): Prisma.Sql => quoted(column.split('.').slice(-1));
export const tableOf = ({ column }: Policy): Prisma.Sql => quoted(column.split('.').slice(0, -1));

export function policiesFor({ id, addresses, spellings, invitations }: Person): Policy[] {
  const they = sql`${id}::uuid`;
  const their = (table: string) => sql`select id from ${quoted([table])} where "accountId" = ${they}`;
  const conversations = sql`select id from "Conversation" where "submissionId" in (${their('Submission')})`;
  const reviewDrafts = sql`
    select 'review/' || id from "Writing" where "accountId" = ${they}
    union all select 'review-again/' || id from "Review" where "writingId" in (${their('Writing')})`;
  const isTheirJob = isJobAbout(sql`${their('Submission')} union all ${their('Run')} union all ${their('Attempt')}`);
  const counterKeys = [id, ...addresses.map((address) => hash('sha256', address, 'base64url'))];
  const isTheirCounter = sql`exists (select from unnest(${counterKeys}::text[]) as part where strpos(key, part) > 0)`;
  const toThem = sql`email = any(${addresses}::text[])`;
  const isTheirInvitation = sql`"accountId" = ${they} or ("accountId" is null and id = any(${invitations}::uuid[]))`;
  // Their account may hold the row of a classmate who is linked to another.
  const isTheirListing = sql`"accountId" = ${they} or id in (${listedAs(id)})
    or ("accountId" is null and "invitationId" in (select id from "Invitation" where ${isTheirInvitation}))`;
  const isTheirLaunch = sql`"accountId" = ${they} or message#>>'{person,email}' = any(${addresses}::text[])`;

  const deleted = (column: Column, where: Prisma.Sql, label?: string): Policy => ({
    column,
    where,
    label,
    treatment: 'deleted',
  });
  const under = (column: Column, parents: Prisma.Sql, label?: string) =>
    deleted(column, sql`${nameOf(column)} in (${parents})`, label);
  const own = (table: string, label?: string) => under(`${table}.accountId`, they, label);
  const detached = (column: Column, label?: string, ofOthers = sql`true`): Policy => ({
    column,
    label,
    treatment: 'unnamed',
    where: sql`${nameOf(column)} = ${they} and ${ofOthers}`,
    set: sql`${nameOf(column)} = null`,
  });
  const loggedName = (side: 'by' | 'about', label: string): Policy => ({
    ...detached(`Change.${side}Id`, label),
    treatment: 'unnamed',
    set: raw(`"${side}Id" = null, "${side}Name" = '${erasedName}'`),
  });
  const loggedAddress = (field: string): Policy => ({
    column: 'Change.detail',
    treatment: 'unnamed',
    where: sql`kind like 'invitation-%' and detail->>${field}::text is not null
      and ("aboutId" = ${they} or detail->>${field}::text = any(${spellings}::text[]))`,
    set: sql`detail = detail || ${JSON.stringify({ [field]: erasedName })}::jsonb`,
  });

  return [
    // Copies come first, because the rows below lead to them.
    deleted(jobData, isTheirJob),
    deleted('RateLimit.key', isTheirCounter),
    deleted('Mail.email', toThem),
    under('LeisureDraft.text', reviewDrafts),
    ...['email', 'from', 'to'].map(loggedAddress),
    {
      column: 'Change.detail',
      treatment: 'unnamed',
      where: sql`"aboutId" = ${they} and detail->>'reason' is not null`,
      set: sql`detail = detail - 'reason'`,
    },
    {
      // A suite's error may quote anybody's output, and nothing records whose.
      column: 'KataVersion.failure',
      treatment: 'unnamed',
      where: sql`failure is not null and kata in (
        select kata from "Attempt" where "accountId" = ${they} union select kata from "Run" where "accountId" = ${they})`,
      set: sql`failure = failure || ${JSON.stringify({ message: erasedFailure })}::jsonb`,
    },
    {
      column: 'CompletionRecord.evidence',
      label: 'Records of completion or of a track that name them as a reviewer',
      treatment: 'rewritten',
      where: namesReviewer(id),
      rewrite: (transaction) => unnameReviewer(transaction, id),
    },

    // Their work, and what hangs on it.
    under('Comment.conversationId', conversations, 'Comments on their submissions'),
    under('Conversation.submissionId', their('Submission')),
    own('RegradeResult'),
    own('Submission', 'Submissions and their verdicts'),
    under('Review.writingId', their('Writing'), 'Reviews of their written work'),
    own('Writing', 'Written work'),
    under('Draft.attemptId', their('Attempt')),
    under('SpareDraft.attemptId', their('Attempt')),
    under('HintUse.attemptId', their('Attempt')),
    under('Grant.attemptId', their('Attempt')),
    under('ExamBrowser.attemptId', their('Attempt')),
    own('Attempt', 'Attempts and their drafts'),
    own('OwnIncident', 'Outages of their own choice'),
    own('LeisureDraft', 'Unsent texts'),
    own('Spotting', 'Spotting answers'),
    own('Win', 'Wins in Break it'),
    own('CompletionRecord', 'Records of completion or of a track'),
    own('SavedRemark', 'Saved remarks'),

    // Their places, their ways in, and working state.
    own('Membership', 'Places in cohorts, with their grades'),
    {
      column: 'PlatformLearner.accountId',
      label: 'Places on platforms’ class lists (a platform keeps the grades that it has)',
      treatment: 'rewritten',
      where: isTheirListing,
      rewrite: (transaction) => unlist(transaction, isTheirListing),
    },
    deleted('Invitation.accountId', isTheirInvitation, 'Roster entries'),
    own('StaffRequest'),
    deleted('Launch.accountId', isTheirLaunch),
    own('Identity', 'Links to single sign-on or a platform'),
    own('PersonalToken', 'API tokens'),
    ...['Adjustment', 'Excuse', 'ExamWindow'].map((table) => own(table)),
    ...['Session', 'PasswordLink', 'Mail', 'ErasureRequest'].map((table) => own(table)),
    ...['Run', 'Inspection', 'JudgingShare', 'QuotaUse', 'ReviewHold'].map((table) => own(table)),

    // What other people rest on.
    detached('Review.reviewerId', 'Reviews they wrote', sql`"writingId" not in (${their('Writing')})`),
    detached('Comment.authorId', 'Comments on other people’s work', sql`"conversationId" not in (${conversations})`),
    detached('Grant.grantedById', 'Grants of extra minutes', sql`"attemptId" not in (${their('Attempt')})`),
    detached('Membership.extraById', 'Extra time they set for learners', sql`"accountId" <> ${they}`),
    detached('PublisherText.importedById', 'Reports they imported'),
    detached('PublisherTextUndo.importedById'),
    loggedName('by', 'Logged changes that they made'),
    loggedName('about', 'Logged changes that affected them'),
    {
      column: 'Invitation.email',
      label: 'Roster entries with their address that another account accepted',
      treatment: 'untouched',
      where: sql`${toThem} and "accountId" <> ${they}`,
    },

    under('Account.id', they),
  ];
}

async function unlist(transaction: Prisma.TransactionClient, where: Prisma.Sql): Promise<void> {
  const gone = await transaction.$queryRaw<{ id: string; platformId: string; subject: string }[]>`
    with gone as (delete from "PlatformLearner" where ${where} returning "courseId", subject)
    select course.id, "platformId", subject from gone join "PlatformCourse" course on course.id = "courseId"`;
  for (const { id, platformId, subject } of gone) await passOver(transaction, id, subject, platformId);
}
