/** Queries about writings and their reviews, for pages. They treat forbidden work as if it did not exist. */
import { isOwnIncident } from '#content/katas/outage-postmortem/own-incident.ts';
import type { Rubric } from '#content/prose/rubric.ts';
import { needsInstructor } from '#content/standing/cohort-count.ts';
import { rubricOf } from '#domain/writing/rubric-of.ts';
import { decodeWriting, type WritingKind, type WritingText } from '#domain/writing/texts.ts';
import { seesWorkOf } from '../cohort/sharing.ts';
import { database } from '../database.ts';
import { managesIncident, selectOptionalOwnKey } from '../incident/select-own.ts';
import type { Actor } from '../session/actor.ts';
import { isUuid } from '../uuid.ts';
import { listHidings } from '../visibility/hiding.ts';
import { readsWriting } from '../visibility/own-incident.ts';
import type { Hiding } from '../visibility/policy.ts';
import { maySeeKey, maySeeWriting, mayReview, maySelfAssess } from './policy.ts';
import { seesWriting } from './sees-writing.ts';
import { standpointOf } from './standpoint.ts';
import { selfAcceptance, writingState, withReviews, detailsOf, type WritingState, type ReviewDetail } from './state.ts';

export type WritingRow = {
  id: string;
  kind: WritingKind;
  kata: string;
  incident: string | null;
  attemptId: string | null;
  words: number;
  createdAt: Date;
  state: WritingState;
};

export type WritingDetail = WritingRow & {
  own: boolean;
  writer: string;
  text: WritingText;
  /** The attempt's used time and its limit, in ms; null for a standalone text. */
  used: { ms: number; limitMs: number | null; mode: string } | null;
  reviews: ReviewDetail[];
  /** Null while the actor may not see it. */
  rubric: Rubric | null;
  may: { review: boolean; selfAssess: boolean };
  /** Its writer accepted it, but it belongs to a cohort, which counts it only if an instructor accepts it too. */
  acceptedByWriterOnly: boolean;
  /** Its writer has assessed this text or another on the same subject, and so has seen the key. Never of an own incident. */
  writerSawKey: boolean;
  /** The later version that answers this one's return, if the actor may see it. */
  followedBy: string | null;
};

/** Null if the writing does not exist or this actor may not see it. */
export async function selectOptionalWriting(actor: Actor, id: string): Promise<WritingDetail | null> {
  if (!isUuid(id)) return null;
  const row = await database().writing.findUnique({
    where: { id },
    include: { ...withReviews, account: { select: { name: true } }, attempt: true },
  });
  if (row === null) return null;
  const standpoint = { ...(await standpointOf(actor, row)), shared: await readsWriting(actor, row) };
  if (maySeeWriting(actor, row, standpoint).kind === 'denied') return null;
  if (row.accountId === actor.id && isHidden(row, await listHidings(actor))) return null;
  const reviews = detailsOf(row);
  const state = writingState(row.complete, reviews);
  const judged = { accountId: row.accountId, state };
  const allowedTo = (decision: { kind: string }): boolean => decision.kind === 'allowed';
  const follower = await database().writing.findFirst({
    where: {
      accountId: row.accountId,
      kind: row.kind,
      kata: row.kata,
      incident: row.incident,
      attemptId: row.attemptId,
      createdAt: { gt: row.createdAt },
    },
    orderBy: { createdAt: 'desc' },
    omit: { text: true },
  });
  const { attempt, accountId, kind, kata, incident } = row;
  const selfAssessments = await database().review.count({
    where: { selfAssessed: true, writing: { accountId, kind, kata, incident } },
  });
  return {
    id,
    kind: row.kind,
    kata: row.kata,
    incident: row.incident,
    attemptId: row.attemptId,
    words: row.words,
    createdAt: row.createdAt,
    state,
    own: row.accountId === actor.id,
    writer: row.account.name,
    text: decodeWriting(row.kind, row.text),
    used: attempt && {
      ms: row.createdAt.getTime() - attempt.startedAt.getTime(),
      limitMs: attempt.limitSeconds === null ? null : attempt.limitSeconds * 1000,
      mode: attempt.mode,
    },
    reviews,
    rubric: allowedTo(maySeeKey(actor, judged, standpoint)) ? await selectRubric(actor, row, state) : null,
    may: {
      review: allowedTo(mayReview(actor, judged, standpoint)) && follower === null,
      selfAssess: allowedTo(maySelfAssess(actor, judged, standpoint)),
    },
    acceptedByWriterOnly:
      standpoint.writerInCohort &&
      needsInstructor(row.kind) &&
      attempt?.mode !== 'practice' &&
      selfAcceptance(reviews) !== undefined &&
      !(state.kind === 'accepted' && !state.review.selfAssessed),
    writerSawKey: selfAssessments > 0 && !isOwnIncident(incident),
    followedBy: follower && (await seesWriting(actor, follower)) ? follower.id : null,
  };
}

/**
 * Adds the key to an own incident, unless the actor is outside its cohort. Only an instructor's acceptance gives it to
 * a learner, who could otherwise leave, accept their own text and rejoin.
 */
async function selectRubric(
  actor: Actor,
  writing: Pick<WritingRow, 'kind' | 'kata' | 'incident'>,
  state: WritingState,
): Promise<Rubric> {
  const earned = state.kind === 'accepted' && !state.review.selfAssessed;
  const instructorsKey = await selectOptionalOwnKey(actor, writing.incident, { earned });
  return { ...rubricOf(writing), ...(instructorsKey !== null && { instructorsKey }) };
}

/**
 * This actor's writings, or those of an `owner` who shares their work with the actor. Newest first, optionally filtered
 * by kind, kata or attempt.
 */
export async function listWritings(
  actor: Actor,
  {
    owner = actor.id,
    kind,
    kata,
    attemptId,
  }: { owner?: string; kind?: WritingKind; kata?: string; attemptId?: string } = {},
): Promise<WritingRow[]> {
  const shared = await seesWorkOf(actor, owner);
  if (maySeeWriting(actor, { accountId: owner }, { instructs: false, shared }).kind === 'denied') return [];
  const rows = await database().writing.findMany({
    where: { accountId: owner, kind, kata, attemptId },
    orderBy: [{ createdAt: 'desc' }, { id: 'desc' }],
    omit: { text: true },
    include: withReviews,
  });
  const hidings = await listHidings(actor);
  // A row holds its reviewer's reasons, which may retell an own incident.
  const readable = await Promise.all(
    rows.map(
      async ({ incident }) => owner === actor.id || !isOwnIncident(incident) || managesIncident(actor, incident),
    ),
  );
  const seen = rows.filter((row, index) => readable[index] && !isHidden(row, hidings));
  return seen.map(({ id, kind, kata, incident, attemptId, words, createdAt, complete, ...row }) => ({
    id,
    kind,
    kata,
    incident,
    attemptId,
    words,
    createdAt,
    state: writingState(complete, detailsOf(row)),
  }));
}

/**
 * An open from-memory attempt hides the actor's writings about its kata, and their keys. Writings from that attempt
 * stay visible.
 */
const isHidden = (writing: { kata: string; attemptId: string | null }, hidings: readonly Hiding[]): boolean =>
  hidings.some(({ kata, attempt }) => kata === writing.kata && attempt !== writing.attemptId);
