/** Feedback in practice: an incident's key, one answered question at a time. */
import { z } from 'zod';
import { isPersonalIncident } from '#content/katas/outage-postmortem/own-incident.ts';
import { questions } from '#content/katas/outage-postmortem/questions.ts';
import { analysisSchema, isAnswered, type Analysis } from '#content/katas/outage-postmortem/structure.ts';
import type { QuestionKey } from '#content/prose/claim-verdicts.ts';
import { selectOwnAttempt } from '#domain/work/attempt/own-attempts.ts';
import { noteKeyShown } from '#domain/work/writing/seen-keys.ts';
import { selectIncidentReviews } from '#domain/work/writing/versions.ts';
import { asViewer } from '#server/readers.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { isKeyClosed, selectRubric } from './select-key.ts';

type PracticeKey = { kind: 'open'; keys: readonly QuestionKey[] } | { kind: 'closed' } | { kind: 'none' };

/** A cohort that the learner has left still closes the key, if it has an analysis of theirs to review. */
async function selectPracticeKey(actor: Actor, kata: string, incident: string): Promise<PracticeKey> {
  if (isPersonalIncident(incident)) return { kind: 'none' };
  const subject = { kind: 'analysis', kata, incident } as const;
  const [{ cohortIds, isAccepted }, { keys }] = await Promise.all([
    selectIncidentReviews(asViewer(actor), kata, incident),
    selectRubric(actor, subject, { earned: false, closed: false }),
  ]);
  if (keys === undefined) return { kind: 'none' };
  return !isAccepted && (await isKeyClosed(subject, cohortIds)) ? { kind: 'closed' } : { kind: 'open', keys };
}

export interface Feedback {
  /** Whether practice on this incident shows its key. */
  kind: PracticeKey['kind'];
  /** By question: what the open practice shows without being asked again. */
  shown: readonly (QuestionKey | null)[];
}

/** `open` is the actor's open attempt at the incident, with its saved text. */
export async function selectFeedback(
  actor: Actor,
  { kata, incident }: { kata: string; incident: string },
  open: { id: string; analysis: Analysis } | null,
): Promise<Feedback> {
  const [key, attempt] = await Promise.all([
    selectPracticeKey(actor, kata, incident),
    open && selectOwnAttempt(asViewer(actor), open.id),
  ]);
  if (key.kind !== 'open' || !open || attempt?.mode !== 'practice' || attempt.keyShownAt === null)
    return { kind: key.kind, shown: [] };
  const { claims, answers } = open.analysis;
  const shown = key.keys.map((one, index) => (isAnswered(questions[index]!, claims, answers[index]!) ? one : null));
  return { kind: 'open', shown };
}

const askSchema = z.object({
  attempt: z.uuid(missing.attempt),
  /** From 0. */
  question: z
    .int()
    .min(0)
    .max(questions.length - 1),
  analysis: analysisSchema,
});

export type FeedbackGiven = { kind: 'done'; key: QuestionKey } | Refused;

export const giveFeedback = (caller: Caller, given: unknown): Promise<FeedbackGiven> =>
  answerJson({ schema: askSchema, limit: 'quotations', act: answer }, caller, given);

async function answer(
  actor: Actor,
  { attempt: id, question, analysis }: z.infer<typeof askSchema>,
): Promise<FeedbackGiven> {
  const attempt = await selectOwnAttempt(asViewer(actor), id);
  if (!attempt?.incident) return refused(missing.attempt);
  if (attempt.mode !== 'practice' || attempt.endedAt !== null) return refused('Only an open practice gives feedback.');
  if (!isAnswered(questions[question]!, analysis.claims, analysis.answers[question]!))
    return refused('Choose your claim and argue for it first.');
  const key = await selectPracticeKey(actor, attempt.kata, attempt.incident);
  if (key.kind === 'none') return refused('This incident has no model answers.');
  if (key.kind === 'closed')
    return refused('This incident earns points, so you see its model answers once your analysis is accepted.');
  await noteKeyShown(asViewer(actor), id);
  return { kind: 'done', key: key.keys[question]! };
}
