/**
 * A term as database rows. Rows refer to sources and verdicts by program, so that each is sent once however many share
 * it.
 */
import type { Random } from '#grader/sim/random.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import type { Program } from './programs.ts';

type AttemptRow = Prisma.AttemptCreateManyInput & {
  id: string;
  startedAt: Date;
  deadlineAt: Date | null;
  endedAt: Date | null;
};

export interface SubmissionRow {
  id: string;
  accountId: string;
  attemptId: string;
  program: Program;
  by: 'learner' | 'deadline';
  pastedPercent: number;
  createdAt: Date;
}

export interface DraftRow {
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

export interface Rows {
  accounts: Prisma.AccountCreateManyInput[];
  cohorts: Prisma.CohortCreateManyInput[];
  assignments: Prisma.AssignmentCreateManyInput[];
  memberships: Prisma.MembershipCreateManyInput[];
  adjustments: Prisma.AdjustmentCreateManyInput[];
  otherWindows: Prisma.OtherWindowCreateManyInput[];
  changes: Prisma.ChangeCreateManyInput[];
  attempts: AttemptRow[];
  grants: Prisma.GrantCreateManyInput[];
  drafts: DraftRow[];
  hintUses: Prisma.HintUseCreateManyInput[];
  submissions: SubmissionRow[];
  writings: Prisma.WritingCreateManyInput[];
  reviews: Prisma.ReviewCreateManyInput[];
  spottings: Prisma.SpottingCreateManyInput[];
  wins: Prisma.WinCreateManyInput[];
  conversations: Prisma.ConversationCreateManyInput[];
  comments: Prisma.CommentCreateManyInput[];
}

export const noRows = (): Rows => ({
  accounts: [],
  cohorts: [],
  assignments: [],
  memberships: [],
  adjustments: [],
  otherWindows: [],
  changes: [],
  attempts: [],
  grants: [],
  drafts: [],
  hintUses: [],
  submissions: [],
  writings: [],
  reviews: [],
  spottings: [],
  wins: [],
  conversations: [],
  comments: [],
});

/** A version 7 UUID, as Prisma makes them, which sorts by time. */
export function idAt(random: Random, at: Date): string {
  const hex = (value: number, digits: number): string => value.toString(16).padStart(digits, '0');
  const time = hex(at.getTime(), 12);
  const variant = hex(0x8000 + random.below(0x4000), 4);
  return `${time.slice(0, 8)}-${time.slice(8)}-7${hex(random.below(0x1000), 3)}-${variant}-${hex(random.uint32(), 8)}${hex(random.below(0x10000), 4)}`;
}
