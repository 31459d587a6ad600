/** The transaction that records a review or a self-assessment. Only one runs at a time per writing. */
import type { z } from 'zod';
import type { Rubric } from '#content/prose/rubric.ts';
import { now } from '#domain/clock.ts';
import type { Decision } from '#domain/decision.ts';
import { detailsOf, writingState, withMiss, withReviews, type remarksSchema } from '#domain/work/writing/state.ts';
import { rubricOf } from '#domain/writing/rubric-of.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { refused, changedElsewhere, missing, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { listLaterVersions } from '../writing/next-version.ts';
import type { Relationship } from '../writing/policy.ts';
import { relationshipOf } from '../writing/relationship.ts';
import { dropStandaloneDraft, standaloneRevision } from '../writing/standalone-drafts.ts';
import { idsOf, listMarking, reviewingIn } from '../writing/text-cohorts.ts';

type Transaction = Prisma.TransactionClient;

export type JudgedWriting = Awaited<ReturnType<typeof readWriting>>;

/** What the marks and remarks amount to, or why they are not enough. */
export type Conclusion =
  | { kind: 'concluded'; outcome: 'accepted' | 'returned'; remarks: z.infer<typeof remarksSchema>; reasons: string }
  | Refused;

/** What differs between a review and a self-assessment. The functions run in this order. */
interface Procedure {
  selfAssessed: boolean;
  may: (writing: JudgedWriting, relationship: Relationship) => Decision;
  /** Names the standalone draft that holds the actor's unsent marks. */
  draft: (transaction: Transaction) => Promise<Parameters<typeof standaloneRevision>[2]>;
  conclude: (writing: JudgedWriting) => Conclusion;
  announce?: (transaction: Transaction, writing: JudgedWriting) => Promise<void>;
}

/** Stores the judgement and drops the actor's draft of it. Refuses if that draft is newer than `revision`. */
export const recordJudgement = (
  actor: Actor,
  { writing: id, marks, revision }: { writing: string; marks: Record<string, string>; revision: number },
  { selfAssessed, may, draft, conclude, announce }: Procedure,
): Promise<Reviewed> =>
  database().$transaction(async (transaction) => {
    const writing = await lockWriting(transaction, actor, id);
    if (writing === null) return refused(missing.writing);
    const { cohortIds, relationship } = writing;
    const decision = may(writing, relationship);
    if (decision.kind === 'denied') return refused(decision.message);
    const text = await draft(transaction);
    if ((await standaloneRevision(transaction, actor.id, text)) > revision) return changedElsewhere;
    const conclusion = conclude(writing);
    if (conclusion.kind === 'refused') return conclusion;

    const { outcome, remarks, reasons } = conclusion;
    const judgement = { selfAssessed, cohortIds, outcome, marks: knownMarks(marks, writing.rubric), remarks, reasons };
    await transaction.review.create({ data: { writingId: id, reviewerId: actor.id, ...judgement, createdAt: now() } });
    await dropStandaloneDraft(transaction, actor.id, text);
    await announce?.(transaction, writing);
    return { kind: 'recorded', outcome };
  });

/** Until the transaction ends, nobody else can judge this writing and none of the actor's drafts can be saved. */
async function lockWriting(transaction: Transaction, actor: Actor, id: string): Promise<JudgedWriting | null> {
  await transaction.$queryRaw`select id from "Account" where id = ${actor.id}::uuid for no key update`;
  const found = await transaction.$queryRaw<unknown[]>`select id from "Writing" where id = ${id}::uuid for update`;
  return found.length === 0 ? null : readWriting(transaction, actor, id);
}

async function readWriting(transaction: Transaction, actor: Actor, id: string) {
  const row = await transaction.writing.findUniqueOrThrow({
    where: { id },
    include: { ...withReviews, attempt: true },
  });
  const reviews = detailsOf(row);
  const relationship = await relationshipOf(actor, row, transaction);
  const cohortIds = idsOf(reviewingIn(relationship.cohorts, await listLaterVersions(transaction, row)));
  return {
    ...row,
    reviews,
    rubric: rubricOf(row),
    state: withMiss(writingState(row.complete, reviews), row.miss, relationship.writerInCohort),
    relationship,
    cohortIds,
    markedIn: await listMarking(transaction, row, cohortIds),
  };
}

/** Drops the marks for lines that the rubric does not have. */
const knownMarks = (marks: Record<string, string>, { lines }: Rubric) =>
  Object.fromEntries(lines.flatMap(({ id }) => (marks[id] === undefined ? [] : [[id, marks[id]]])));

export type Reviewed = { kind: 'recorded'; outcome: 'accepted' | 'returned' } | Refused;
