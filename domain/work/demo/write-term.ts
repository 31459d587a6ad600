/** Writes the demo's term. Rows refer to sources and verdicts by program, so each is sent once and the database copies it. */
import type { Language } from '#contract/language/languages.ts';
import { encodeText } from '#contract/text/codec.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { unrestricted } from '../access/reader.ts';
import { compareLessons } from '../submission/comparison.ts';

type Transaction = Prisma.TransactionClient;

export interface Program {
  kata: string;
  language: Language;
  source: string;
  verdict: Verdict;
}

type AttemptRow = Prisma.AttemptCreateManyInput & {
  id: string;
  startedAt: Date;
  deadlineAt: Date | null;
  endedAt: Date | null;
};

export interface DemoSubmission {
  id: string;
  accountId: string;
  attemptId: string;
  program: Program;
  by: 'learner' | 'deadline';
  pastedPercent: number;
  createdAt: Date;
}

export interface DemoDraft {
  attemptId: string;
  revision: number;
  tab: string;
  /** Null for a prose kata. */
  program: Program | null;
  /** How much of the program is written, in bytes. */
  bytes: number;
  /** JSON. */
  prose: string | null;
  unsavedMs: number;
  savedAt: Date;
}

export const noRows = () => ({
  accounts: [] as Prisma.AccountCreateManyInput[],
  cohorts: [] as Prisma.CohortCreateManyInput[],
  assignments: [] as Prisma.AssignmentCreateManyInput[],
  memberships: [] as Prisma.MembershipCreateManyInput[],
  adjustments: [] as Prisma.AdjustmentCreateManyInput[],
  otherWindows: [] as Prisma.OtherWindowCreateManyInput[],
  changes: [] as Prisma.ChangeCreateManyInput[],
  attempts: [] as AttemptRow[],
  grants: [] as Prisma.GrantCreateManyInput[],
  drafts: [] as DemoDraft[],
  hintUses: [] as Prisma.HintUseCreateManyInput[],
  submissions: [] as DemoSubmission[],
  writings: [] as Prisma.WritingCreateManyInput[],
  reviews: [] as Prisma.ReviewCreateManyInput[],
  spottings: [] as Prisma.SpottingCreateManyInput[],
  wins: [] as Prisma.WinCreateManyInput[],
  conversations: [] as Prisma.ConversationCreateManyInput[],
  comments: [] as Prisma.CommentCreateManyInput[],
});
export type Rows = ReturnType<typeof noRows>;

/** A statement takes at most 32,767 values. */
const rowsAtOnce = 2000;

export async function writeTerm(transaction: Transaction, rows: Rows): Promise<void> {
  await inPortions(rows.accounts, (data) => transaction.account.createMany({ data }));
  await inPortions(rows.cohorts, (data) => transaction.cohort.createMany({ data }));
  await inPortions(rows.assignments, (data) => transaction.assignment.createMany({ data }));
  await inPortions(rows.memberships, (data) => transaction.membership.createMany({ data }));
  await inPortions(rows.adjustments, (data) => transaction.adjustment.createMany({ data }));
  await inPortions(rows.otherWindows, (data) => transaction.otherWindow.createMany({ data }));
  await inPortions(rows.changes, (data) => transaction.change.createMany({ data }));
  await inPortions(rows.attempts, (data) => transaction.attempt.createMany({ data }));
  await inPortions(rows.grants, (data) => transaction.grant.createMany({ data }));
  await inPortions(rows.hintUses, (data) => transaction.hintUse.createMany({ data }));
  await inPortions(rows.writings, (data) => transaction.writing.createMany({ data }));
  await inPortions(rows.reviews, (data) => transaction.review.createMany({ data }));
  await inPortions(rows.spottings, (data) => transaction.spotting.createMany({ data }));
  await inPortions(rows.wins, (data) => transaction.win.createMany({ data }));
  const numbers = await writePrograms(transaction, rows);
  await inPortions(rows.submissions, (some) => writeSubmissions(transaction, some, numbers));
  await compareLessons(unrestricted(transaction, 'backfill'));
  await inPortions(rows.drafts, (some) => writeDrafts(transaction, some, numbers));
  await inPortions(rows.conversations, (data) => transaction.conversation.createMany({ data }));
  await inPortions(rows.comments, (data) => transaction.comment.createMany({ data }));
}

async function inPortions<Row>(rows: readonly Row[], write: (some: Row[]) => Promise<unknown>): Promise<void> {
  for (let from = 0; from < rows.length; from += rowsAtOnce) await write(rows.slice(from, from + rowsAtOnce));
}

async function writePrograms(transaction: Transaction, { submissions, drafts }: Rows): Promise<Map<Program, number>> {
  await transaction.$executeRaw`
    create temporary table program (
      number int primary key, kata text, language text, source bytea, verdict jsonb, schedules int, planned int
    ) on commit drop`;
  const programs = new Set([...submissions, ...drafts].flatMap(({ program }) => program ?? []));
  const numbers = new Map([...programs].map((program, number) => [program, number]));
  for (const [{ kata, language, source, verdict }, number] of numbers)
    await transaction.$executeRaw`
      insert into program values (
        ${number}, ${kata}, ${language}, ${encodeText(source)}, ${JSON.stringify(verdict)}::jsonb,
        ${verdict.schedules}, ${publicKatas.find(kata)!.schedules})`;
  return numbers;
}

async function writeSubmissions(
  transaction: Transaction,
  rows: readonly DemoSubmission[],
  numbers: ReadonlyMap<Program, number>,
): Promise<void> {
  const given = JSON.stringify(rows.map(({ program, ...row }) => ({ ...row, number: numbers.get(program) })));
  await transaction.$executeRaw`
    insert into "Submission" (
      id, "accountId", "attemptId", "by", "pastedPercent", "createdAt", "judgedAt",
      kata, language, source, state, verdict, "schedulesExplored", "schedulesPlanned")
    select r.id, r."accountId", r."attemptId", r."by", r."pastedPercent", r."createdAt", r."createdAt" + interval '1 second',
      p.kata, p.language, p.source, 'done', p.verdict, p.schedules, p.planned
    from json_to_recordset(${given}::json) as r(
      id uuid, "accountId" uuid, "attemptId" uuid, "by" "HandedInBy", "pastedPercent" int, "createdAt" timestamptz, number int)
    join program p using (number)`;
}

async function writeDrafts(
  transaction: Transaction,
  rows: readonly DemoDraft[],
  numbers: ReadonlyMap<Program, number>,
): Promise<void> {
  const given = JSON.stringify(
    rows.map(({ program, ...row }) => ({ ...row, number: program === null ? null : numbers.get(program) })),
  );
  await transaction.$executeRaw`
    insert into "Draft" ("attemptId", revision, tab, language, source, prose, "unsavedMs", "savedAt")
    select r."attemptId", r.revision, r.tab, p.language, coalesce(substring(p.source for r.bytes), ''),
      convert_to(r.prose, 'UTF8'), r."unsavedMs", r."savedAt"
    from json_to_recordset(${given}::json) as r(
      "attemptId" uuid, revision int, tab uuid, bytes int, prose text, "unsavedMs" int, "savedAt" timestamptz, number int)
    left join program p using (number)`;
}
