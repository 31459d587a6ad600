/** The two ways to judge a writing: an instructor's review and the writer's self-assessment. */
import { z } from 'zod';
import { assess, marksSchema } from '#content/prose/rubric.ts';
import { counted } from '#contract/text/counted.ts';
import { wellFormedJson } from '#contract/text/sanitise.ts';
import { allowed, denied, type Decision } from '#domain/decision.ts';
import { remarksSchema, changeSince } from '#domain/work/writing/state.ts';
import { decodeWriting } from '#domain/writing/texts.ts';
import { refused, missing } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { nextReview } from '../writing/judgement.ts';
import { mayReview, maySelfAssess } from '../writing/policy.ts';
import { revisionField } from '../writing/standalone-drafts.ts';
import { claimCountOf } from '../writing/written-claims.ts';
import { announceReviews } from './announce.ts';
import { recordJudgement, type Reviewed, type Conclusion, type JudgedWriting } from './record-judgement.ts';

const reviewSchema = z.object({
  writing: z.uuid(missing.writing),
  outcome: z.enum(['accepted', 'returned']),
  marks: marksSchema,
  remarks: remarksSchema,
  reasons: z.string().max(5000, 'Reasons must be 5,000 characters or fewer.'),
  /** The latest review that the page showed, or null if there was none. */
  seen: z.uuid().nullable(),
  revision: revisionField,
});
export type ReviewGiven = z.infer<typeof reviewSchema>;

/** Records an instructor's review, logs it as a change and notifies the writer's open pages. */
export const recordReview = (actor: Caller, given: unknown): Promise<Reviewed> =>
  answerJson({ schema: reviewSchema, signedOutFirst: true, act: review }, actor, given);

const review = (actor: Actor, given: ReviewGiven): Promise<Reviewed> =>
  recordJudgement(actor, given, {
    selfAssessed: false,
    may(writing, relationship) {
      const decision = mayReview(actor, writing, relationship);
      return decision.kind === 'denied' ? decision : stillAsSeen(writing, given.seen);
    },
    draft: (transaction) => nextReview(transaction, actor.id, given.writing),
    conclude: (writing) => concludeReview(writing, given),
    announce: (transaction, writing) => announceReviews(transaction, actor, given.outcome, [writing]),
  });

/** An instructor may not overrule a review that they have not seen, or review an outdated version. */
function stillAsSeen(writing: JudgedWriting, seen: string | null): Decision {
  const change = changeSince(writing, seen);
  if (change === null) return allowed;
  return change.why === 'replaced'
    ? denied('The learner has submitted a newer version. Review that one instead.')
    : denied(`${change.by} has reviewed this since you opened it. Reload the page before you decide.`);
}

function concludeReview({ rubric, markedIn }: JudgedWriting, given: ReviewGiven): Conclusion {
  const { outcome, marks } = given;
  // Text pasted from a PDF may hold characters that PostgreSQL refuses.
  const { reasons, remarks } = wellFormedJson(
    { reasons: given.reasons.trim(), remarks: given.remarks.filter(({ text }) => text.trim() !== '') },
    Infinity,
  );
  if (outcome === 'returned' && reasons === '' && remarks.length === 0)
    return refused('Give at least one reason for returning this work.');
  const unmarked = rubric.lines.filter(({ id }) => marks[id] === undefined);
  if (outcome === 'accepted' && unmarked.length > 0)
    return refused(`Mark every line before accepting: ${counted(unmarked.length, 'line')} left.`);
  if (markedIn.length > 0 && unmarked.length > 0)
    return refused(`The marks earn points, so mark every line first: ${counted(unmarked.length, 'line')} left.`);
  return { kind: 'concluded', outcome, remarks, reasons };
}

const selfAssessmentSchema = z.object({
  writing: z.uuid(missing.writing),
  marks: marksSchema,
  revision: revisionField,
});
type SelfAssessmentGiven = z.infer<typeof selfAssessmentSchema>;

/**
 * Records the marks of a writer who has no instructor. The marks and the claims determine the outcome.
 */
export const recordSelfAssessment = (actor: Caller, given: unknown): Promise<Reviewed> =>
  answerJson({ schema: selfAssessmentSchema, act: selfAssess }, actor, given);

const selfAssess = (actor: Actor, given: SelfAssessmentGiven): Promise<Reviewed> =>
  recordJudgement(actor, given, {
    selfAssessed: true,
    may: (writing, relationship) => maySelfAssess(actor, writing, relationship),
    draft: async () => ({ kind: 'assessment', writing: given.writing }),
    conclude: (writing) => concludeSelfAssessment(writing, given),
  });

function concludeSelfAssessment({ kind, text, rubric }: JudgedWriting, { marks }: SelfAssessmentGiven): Conclusion {
  if (claimCountOf(decodeWriting(kind, text), rubric)?.tooFew)
    return { kind: 'concluded', outcome: 'returned', remarks: [], reasons: 'Too few of your claims hold.' };
  const assessment = assess(rubric, marks);
  if (assessment.kind === 'unfinished')
    return refused(`Check every line: ${counted(assessment.unmarked.length, 'line')} left.`);
  const { outcome } = assessment;
  const reasons = outcome === 'accepted' ? '' : 'Your marks show that this doesn’t cover the required points yet.';
  return { kind: 'concluded', outcome, remarks: [], reasons };
}
