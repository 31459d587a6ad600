/** The two ways to judge a writing: an instructor's review and the writer's self-assessment. */
import { z } from 'zod';
import { assess, marksSchema, type Rubric } from '#content/prose/rubric.ts';
import { counted } from '#contract/text/counted.ts';
import { wellFormedJson } from '#contract/text/sanitise.ts';
import { keepChanges } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import { allowed, denied, type Decision } from '#domain/decision.ts';
import { queueReviewNotices } from '#domain/mail/outbox.ts';
import { tellAll } from '#domain/queue.ts';
import { changeSince, remarksSchema, type Remarks, type ReviewSummary } from '#domain/work/writing/state.ts';
import { hasTooFewClaims, lockJudged, type Judged } from '#domain/work/writing/versions.ts';
import { rubricOf } from '#domain/writing/rubric-of.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { changedElsewhere, missing, refused, type Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { mayReview, maySelfAssess } from '../writing/policy.ts';
import { dropStandaloneDraft, revisionField, standaloneRevision } from '../writing/standalone-texts.ts';

type Transaction = Prisma.TransactionClient;
type Outcome = ReviewSummary['outcome'];

export type Reviewed = { kind: 'recorded'; outcome: Outcome } | Refused;

/** What the marks and remarks amount to, or why they are not enough. */
type Conclusion = { kind: 'concluded'; outcome: Outcome; remarks: Remarks; reasons: string } | Refused;

const reviewSchema = z.object({
  writing: z.uuid(missing.writing),
  marks: marksSchema,
  remarks: remarksSchema,
  reasons: z.string().max(5000, 'Reasons must be 5,000 characters or fewer.'),
  /** The latest review that the page showed, or null if there was none. */
  seen: z.uuid().nullable(),
  revision: revisionField,
});
export type ReviewGiven = z.infer<typeof reviewSchema>;

/** Records an instructor's marks, which determine the outcome. It logs the change and notifies the writer's open pages. */
export const recordReview = (actor: Caller, given: unknown): Promise<Reviewed> =>
  answerJson({ schema: reviewSchema, signedOutFirst: true, act: review }, actor, given);

const review = (actor: Actor, given: ReviewGiven): Promise<Reviewed> =>
  recordJudgement(actor, given, {
    selfAssessed: false,
    may(writing) {
      const decision = mayReview(actor, writing);
      return decision.kind === 'denied' ? decision : stillAsSeen(writing, given.seen);
    },
    conclude: (_transaction, writing) => concludeReview(rubricOf(writing), given),
  });

/** An instructor may not overrule a review that they have not seen, or review an outdated version. */
function stillAsSeen(writing: Judged, seen: string | null): Decision {
  const change = changeSince(writing, seen);
  if (change === null) return allowed;
  return change.why === 'replaced'
    ? denied('The learner has submitted a newer version. Review that one instead.')
    : denied(`${change.by} has reviewed this since you opened it. Reload the page before you decide.`);
}

function concludeReview(rubric: Rubric, given: ReviewGiven): Conclusion {
  const assessment = assess(rubric, given.marks);
  if (assessment.kind === 'unfinished')
    return refused(`Mark every line first: ${counted(assessment.unmarked.length, 'line')} left.`);
  const { outcome } = assessment;
  // Text pasted from a PDF may hold characters that PostgreSQL refuses.
  const { reasons, remarks } = wellFormedJson(
    { reasons: given.reasons.trim(), remarks: given.remarks.filter(({ text }) => text.trim() !== '') },
    Infinity,
  );
  if (outcome === 'returned' && reasons === '' && remarks.length === 0)
    return refused('Give at least one reason for returning this work.');
  return { kind: 'concluded', outcome, remarks, reasons };
}

const selfAssessmentSchema = z.object({
  writing: z.uuid(missing.writing),
  marks: marksSchema,
  revision: revisionField,
});
type SelfAssessmentGiven = z.infer<typeof selfAssessmentSchema>;

/** Records the marks of a writer who has no instructor. The marks and the claims determine the outcome. */
export const recordSelfAssessment = (actor: Caller, given: unknown): Promise<Reviewed> =>
  answerJson({ schema: selfAssessmentSchema, act: selfAssess }, actor, given);

const selfAssess = (actor: Actor, given: SelfAssessmentGiven): Promise<Reviewed> =>
  recordJudgement(actor, given, {
    selfAssessed: true,
    may: (writing) => maySelfAssess(actor, writing),
    async conclude(transaction, writing) {
      const rubric = rubricOf(writing);
      if (await hasTooFewClaims(asViewer(actor, transaction), writing.id, rubric))
        return { kind: 'concluded', outcome: 'returned', remarks: [], reasons: 'Too few of your claims hold.' };
      return concludeSelfAssessment(rubric, given);
    },
  });

function concludeSelfAssessment(rubric: Rubric, { marks }: SelfAssessmentGiven): Conclusion {
  const assessment = assess(rubric, marks);
  if (assessment.kind === 'unfinished')
    return refused(`Check every line: ${counted(assessment.unmarked.length, 'line')} left.`);
  const { outcome } = assessment;
  const reasons = outcome === 'accepted' ? '' : 'Your marks show that this doesn’t cover the required points yet.';
  return { kind: 'concluded', outcome, remarks: [], reasons };
}

/** What differs between a review and a self-assessment. */
interface Procedure {
  selfAssessed: boolean;
  may: (writing: Judged) => Decision;
  conclude: (transaction: Transaction, writing: Judged) => Conclusion | Promise<Conclusion>;
}

/** Stores the judgement and drops the actor's draft of it. Refuses if that draft is newer than the given `revision`. */
const recordJudgement = (
  actor: Actor,
  { writing: id, ...given }: SelfAssessmentGiven,
  { selfAssessed, may, conclude }: Procedure,
): Promise<Reviewed> =>
  database().$transaction(async (transaction) => {
    const [writing] = await lockJudged(asViewer(actor, transaction), [id]);
    if (writing === undefined) return refused(missing.writing);
    const decision = may(writing);
    if (decision.kind === 'denied') return refused(decision.message);
    const draft = selfAssessed ? ({ kind: 'assessment', writing: id } as const) : writing.nextReview;
    if ((await standaloneRevision(transaction, actor.id, draft)) > given.revision) return changedElsewhere;
    const conclusion = await conclude(transaction, writing);
    if (conclusion.kind === 'refused') return conclusion;

    const { outcome, remarks, reasons } = conclusion;
    const marks = knownMarks(given.marks, rubricOf(writing));
    const judgement = { selfAssessed, cohortIds: writing.cohortIds, outcome, marks, remarks, reasons };
    await transaction.review.create({ data: { writingId: id, reviewerId: actor.id, ...judgement, createdAt: now() } });
    await dropStandaloneDraft(transaction, actor.id, draft);
    if (!selfAssessed) await announceReviews(transaction, actor, outcome, [writing]);
    return { kind: 'recorded', outcome };
  });

/** Drops the marks for lines that the rubric does not have. */
const knownMarks = (marks: Record<string, string>, { lines }: Rubric) =>
  Object.fromEntries(lines.flatMap(({ id }) => (marks[id] === undefined ? [] : [[id, marks[id]]])));

/** Logs each review in every cohort whose points it decides, mails the writers and tells their open pages. */
export async function announceReviews(
  transaction: Transaction,
  actor: Actor,
  outcome: Outcome,
  texts: readonly Judged[],
): Promise<void> {
  await keepChanges(
    transaction,
    texts.flatMap(({ id, kata, accountId, cohortIds }) =>
      cohortIds.map((cohort) => ({
        kind: 'text-reviewed' as const,
        detail: { kata, writing: id, outcome },
        by: actor.id,
        about: accountId,
        cohort,
      })),
    ),
  );
  await queueReviewNotices(transaction, actor.id, texts);
  await tellAll(
    transaction,
    texts.map(({ id }) => ({ kind: 'writing', id })),
  );
}
