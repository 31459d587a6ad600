/**
 * Saves a draft of any kind. Each revision has one winner, no save silently overwrites another, and a repeated save
 * counts once. quick-save.ts takes the usual case first.
 */
import type { Kata } from '#content/kata-definition/kata.ts';
import { arrivedInTime } from '#contract/attempt/attempt.ts';
import {
  draftLimitBytes,
  draftSaveSchema,
  draftTooLarge,
  standaloneSaveSchema,
  type DraftAnswer,
  type StandaloneText,
} from '#contract/attempt/draft.ts';
import { takesWork } from '#domain/attempt/state.ts';
import {
  decodeDraft,
  draftBytes,
  encodeDraft,
  holdsSame,
  largestPart,
  type StoredDraft,
} from '#domain/attempt/stored-draft.ts';
import { now } from '#domain/clock.ts';
import type { Hiding } from '#domain/work/access/hiding.ts';
import { listHidings } from '#domain/work/access/read-hidings.ts';
import { visibilityOfAttempt } from '#domain/work/access/visibility.ts';
import { attemptLock, lockAttempt, lockNewest, openAttempt } from '#domain/work/attempt/open.ts';
import { countDrafts, selectQuota } from '#domain/work/attempt/quota.ts';
import { missedExpiry, readLockedDraft, type DraftEnded, type LockedDraft } from '#domain/work/draft/locked-draft.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { selectKata } from '#server/cohorts/kata/select-katas.ts';
import { database } from '#server/database.ts';
import { waitingFor } from '#server/lock-waiters.ts';
import { asViewer } from '#server/readers.ts';
import { missing } from '#server/refusal.ts';
import { siteNews } from '#server/requests/event-stream/news.ts';
import { inWords } from '#server/requests/limit/in-words.ts';
import { limits } from '#server/requests/limit/limits.ts';
import { quotaExceeded } from '#server/requests/limit/quota.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { closedByExam } from '#server/requests/session/caller.ts';
import { mayStart, seatRefusal } from '../attempt/policy.ts';
import {
  findStandaloneRow,
  maySeeStandalone,
  putStandaloneRow,
  selectStandaloneState,
} from '../writing/standalone-texts.ts';

/** An attempt's id, a standalone text, or a kata's slug. The first save to a kata opens a practice attempt. */
export type DraftTarget = { attempt: string } | { standalone: StandaloneText } | { kata: string };

type Reason = 'malformed' | 'unknown' | 'not-open' | 'locked' | 'hidden' | 'too-large' | 'too-often' | 'over-quota';
export type RefusedSave = { kind: 'refused'; because: Reason; message: string };
/** The deadline sets the pace of the next save, and is not sent. */
export type Saved = Extract<DraftAnswer, { kind: 'saved' }> & Pick<LockedDraft, 'deadlineAt'>;
export type SaveOutcome = Saved | Extract<DraftAnswer, { kind: 'diverged' }> | DraftEnded | RefusedSave;

export const saved = (
  { attempt, deadlineAt }: Pick<LockedDraft, 'attempt' | 'deadlineAt'>,
  { revision, savedAt }: StoredDraft,
): Saved => ({ kind: 'saved', attempt, revision, savedAt: savedAt.getTime(), deadlineAt });

/** `because` picks the HTTP status; the learner reads `message`. */
export const refused = (because: Reason, message: string): RefusedSave => ({ kind: 'refused', because, message });

/** Pages from earlier versions also send a language and an empty source. The schema ignores both. */
const standaloneSchema = standaloneSaveSchema.transform((save) => ({
  ...save,
  language: null,
  source: '',
  unsavedMs: 0,
}));

/**
 * Parses `given` and saves it as the next revision of the actor's draft, or says why not. Throws only if the database
 * does, and then nothing was saved. A deadline judges the save by `savedAt`, its arrival.
 */
export async function saveDraft(
  actor: Actor,
  target: DraftTarget,
  given: unknown,
  savedAt: Date = now(),
): Promise<SaveOutcome> {
  if (actor.seat && !('attempt' in target && target.attempt === actor.seat.attempt))
    return refused('locked', closedByExam.message);
  const parsed = ('standalone' in target ? standaloneSchema : draftSaveSchema).safeParse(given);
  if (!parsed.success) return refused('malformed', 'Invalid draft.');
  const { base } = parsed.data;
  const next = encodeDraft(parsed.data, savedAt);
  if (largestPart(next) > draftLimitBytes) return refused('too-large', draftTooLarge);
  const taken = await limits.drafts.take(actor.id);
  if (taken.kind === 'exceeded')
    return refused('too-often', `Too many saves. Saving resumes in ${inWords(taken.retryInMs)}.`);

  const lock = await prepareLock(actor, target);
  let written: { attempt: string | null; highest: StoredDraft } | undefined;
  const save = async (transaction: Prisma.TransactionClient): Promise<SaveOutcome> => {
    const draft = await lock(transaction, savedAt);
    if (draft.kind !== 'locked') return draft;
    const { attempt, last, slow } = draft;
    // The same text means that the editor repeated a save whose answer was lost, or that two editors agree.
    const answerWith = (highest: StoredDraft): SaveOutcome =>
      holdsSame(highest, next) ? saved(draft, highest) : { kind: 'diverged', attempt, theirs: decodeDraft(highest) };
    // If nothing is stored, any base will do, such as one that a restored backup forgot: there is nothing to lose.
    const isBehind = last !== null && (last.revision !== base || holdsSame(last, next));
    if (isBehind && !(await slow?.isLastInTime(next, base))) return answerWith(last);
    const quota = await selectQuota(asViewer(actor, transaction), savedAt);
    // Beyond the quota, the newest draft is still kept, but not at every pause. One that a deadline may submit always is.
    const isRationed = quota.kind === 'used-up' && !isLastMoment(draft.deadlineAt, savedAt);
    if (isRationed && (await limits.draftsOverQuota.take(actor.id)).kind === 'exceeded')
      return refused(
        'over-quota',
        `${quotaExceeded} For the next ${inWords(quota.renewsInMs)}, your changes will be saved once a minute.`,
      );
    await transaction.$executeRaw(
      countDrafts(Prisma.sql`select ${actor.id}::uuid, ${savedAt}::timestamptz, ${draftBytes(next)}::int`),
    );
    if (isBehind && slow) {
      written = { attempt, highest: await slow.fitIn(next) };
      return answerWith(written.highest);
    }
    const row = { ...next, revision: (last?.revision ?? 0) + 1 };
    await draft.write(row, quota.kind === 'used-up');
    written = { attempt, highest: row };
    return saved(draft, row);
  };
  const wanted = attemptLock(actor.id, 'attempt' in target ? target.attempt : undefined);
  const outcome = await waitingFor(wanted, () => database().$transaction(save));
  // No stream follows a standalone draft.
  if (written?.attempt) tellOfDraft(written.attempt, written.highest);
  return unlessHidden(actor, outcome);
}

/** An open attempt takes saves while an exam hides it, but a conflict's answer would show its text. */
async function unlessHidden(actor: Actor, outcome: SaveOutcome): Promise<SaveOutcome> {
  if (outcome.kind !== 'diverged' || outcome.attempt === null) return outcome;
  return (await visibilityOfAttempt(asViewer(actor), outcome.attempt)).kind === 'hidden'
    ? refused('hidden', 'Your work was changed elsewhere, and is hidden for now. Your text is kept in this browser.')
    : outcome;
}

/** From shortly before the deadline to the end of its grace. Editors save then even if the learner is still typing. */
const isLastMoment = (deadlineAt: Date | null, savedAt: Date): boolean =>
  deadlineAt !== null && savedAt.getTime() >= deadlineAt.getTime() - 5000 && arrivedInTime(deadlineAt, savedAt);

/** Notifies the attempt's pages of its highest revision, which must be committed. */
export function tellOfDraft(id: string, { revision, tab, savedAt }: StoredDraft): void {
  siteNews().sendSoon({ kind: 'attempt', id, draft: { revision, tab, savedAt: savedAt.getTime() } });
}

/** Makes other saves of the draft wait until `transaction` ends, or says why the draft accepts no save at `savedAt`. */
type Lock = (transaction: Prisma.TransactionClient, savedAt: Date) => Promise<LockedDraft | DraftEnded | RefusedSave>;

/**
 * Runs before the save's transaction, and makes any query that needs its own connection. Saves that wait for a lock
 * hold one connection each, so asking for a second one inside the transaction could drain the pool.
 */
async function prepareLock(actor: Actor, target: DraftTarget): Promise<Lock> {
  if ('attempt' in target) return lockById(actor, target.attempt);
  if ('kata' in target) return lockPractice(actor.id, await selectKata(actor, target.kata));
  return lockStandalone(actor, target.standalone, await listHidings(asViewer(actor)));
}

/** Refuses another learner's attempt as unknown. An expired attempt accepts overtime saves until a newer one begins. */
function lockById(actor: Actor, id: string): Lock {
  return async (transaction, savedAt) => {
    const attempt = await lockAttempt(transaction, actor.id, id);
    if (attempt === null) return refused('unknown', missing.attempt);
    const refusal = seatRefusal(actor, attempt);
    return refusal ? refused('locked', refusal.message) : readLockedDraft(transaction, attempt, savedAt);
  };
}

function lockPractice(accountId: string, kata: Kata | undefined): Lock {
  return async (transaction, savedAt) => {
    if (kata === undefined) return refused('unknown', missing.kata);
    const newest = await lockNewest(transaction, accountId, kata.slug);
    // An attempt with a clock was started elsewhere. Text written outside it must not become its draft.
    if (newest !== null && (newest.endedAt === null || missedExpiry(newest, savedAt)) && newest.mode !== 'practice')
      return { kind: 'ended', end: null, endedAt: null, current: newest.id };
    if (newest !== null && takesWork(newest)) return readLockedDraft(transaction, newest, savedAt);
    // Only now, because an open attempt keeps its saves even if the kata has closed since.
    const decision = mayStart(kata, 'practice');
    if (decision.kind === 'denied') return refused(kata.own ? 'locked' : 'not-open', decision.message);
    const opening = { accountId, kata, mode: 'practice', incident: null, at: savedAt } as const;
    const opened = await openAttempt(transaction, opening, newest);
    return opened.kind === 'refused'
      ? refused('locked', opened.message)
      : readLockedDraft(transaction, opened.attempt, savedAt);
  };
}

/** Accepts saves only while the actor may still submit `text` and no from-memory attempt hides it. */
function lockStandalone(actor: Actor, text: StandaloneText, hidings: readonly Hiding[]): Lock {
  return async (transaction) => {
    // Submitting and removing the account take the same lock, so a late save cannot bring a deleted draft back.
    const [account] = await transaction.$queryRaw<unknown[]>`
        select from "Account" where id = ${actor.id}::uuid and "removedAt" is null for no key update`;
    const state = await selectStandaloneState(transaction, actor, text);
    if (account === undefined || state.kind === 'unknown') return refused('unknown', 'Text not found.');
    if (state.kind === 'ended') return { kind: 'ended', end: null, endedAt: null, current: null };
    // A diverged save is answered with the stored text, which would reveal it.
    const seen = maySeeStandalone(hidings, state);
    if (seen.kind === 'denied') return refused('hidden', seen.message);
    return {
      kind: 'locked',
      attempt: null,
      deadlineAt: null,
      last: await findStandaloneRow(transaction, actor.id, text),
      write: (next) => putStandaloneRow(transaction, actor.id, text, next),
    };
  };
}
