/** What a learner asks about an attempt: to start or end it, to note a hint, and whether a browser's text was saved. */
import { z } from 'zod';
import type { Kata } from '#content/kata-definition/kata.ts';
import { modes, obstacles } from '#contract/attempt/attempt.ts';
import { draftLimitBytes, proseSchema } from '#contract/attempt/draft.ts';
import { languageSchema, languageTraits, type Language } from '#contract/language/languages.ts';
import { modeOf } from '#domain/attempt/mode.ts';
import { takesWork } from '#domain/attempt/state.ts';
import { now } from '#domain/clock.ts';
import { allowed, denied, type Decision } from '#domain/decision.ts';
import { currentHintNumber } from '#domain/kata/numbered-hints.ts';
import { holdContract, readKata } from '#domain/kata/own-rows.ts';
import { selectLockedAttempt, type AttemptDetail } from '#domain/work/attempt/detail.ts';
import { endByLearner, type Ended } from '#domain/work/attempt/end.ts';
import { lockAttempt, lockNewest, openAttempt } from '#domain/work/attempt/open.ts';
import { selectOwnAttempt } from '#domain/work/attempt/own-attempts.ts';
import { compareWithStored, isProse, type CopyKnown } from '#domain/work/draft/read-drafts.ts';
import type { Attempt, Prisma } from '#prisma/generated/client.ts';
import { mayAnalyse, selectOptionalShown } from '#server/cohorts/incident/for-learner.ts';
import { pairIncident } from '#server/cohorts/incident/personal.ts';
import { selectKata } from '#server/cohorts/kata/select-katas.ts';
import { database } from '#server/database.ts';
import { isOffered, notOfferedWords } from '#server/people/account/offered-languages.ts';
import { asViewer } from '#server/readers.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { isActor, type Caller } from '#server/requests/session/caller.ts';
import { examRefusal, mayOpenHint, mayStart } from './policy.ts';

const slug = /^[a-z0-9]+(-[a-z0-9]+)*$/;

const startSchema = z.object({
  kata: z.string().max(100),
  mode: z.enum(modes),
  /** The language that the learner has chosen. It binds them to nothing, but no clock starts if it is not on offer. */
  language: languageSchema.optional(),
  /** The slug of the incident to analyse. Only outage-postmortem has incidents. */
  incident: z.string().max(100).regex(slug).optional(),
});
export type Start = z.infer<typeof startSchema>;

export type Started = { kind: 'started' | 'already-open'; attempt: AttemptDetail } | Refused;

/**
 * Starts an attempt. A start with a clock, on another incident or on a newer contract abandons an open practice attempt.
 * In all other cases, an open attempt is returned instead, so two concurrent starts create one attempt.
 */
export const start = (actor: Caller, given: unknown): Promise<Started> =>
  answerJson(
    {
      schema: startSchema,
      invalid: 'Invalid request to start an attempt.',
      find: { subject: (actor, { kata }) => selectKata(actor, kata), orSay: missing.kata },
      may: (actor, input, kata) => mayStartWith(actor, kata, input),
      limit: 'attempts',
      act: startOrResume,
    },
    actor,
    given,
  );

export const mayStartIn = (actor: Actor, language: Language | undefined): Decision =>
  language && !isOffered(actor, language) ? denied(`${notOfferedWords(language)} Choose another language.`) : allowed;

async function mayStartWith(actor: Actor, kata: Kata, { mode, language, incident }: Start): Promise<Decision> {
  const decision = mayStart(kata, mode);
  if (decision.kind === 'denied') return decision;
  const offered = mayStartIn(actor, language);
  if (offered.kind === 'denied') return offered;
  if (kata.own && language && !kata.languages.includes(language))
    return denied(`“${kata.title}” has no starter in ${languageTraits[language].name}. Choose another language.`);
  if (kata.prose !== 'analysis') return incident === undefined ? allowed : denied('This kata has no incidents.');
  if (incident === undefined) return denied('Choose an incident first.');
  return mayAnalyse(await selectOptionalShown(actor, incident));
}

async function startOrResume(actor: Actor, { mode, incident }: Start, kata: Kata): Promise<Started> {
  const open = async (transaction: Prisma.TransactionClient) => {
    const newest = await lockNewest(transaction, actor.id, kata.slug);
    const at = now();
    // A withdrawn kata takes no new attempt, so its practice goes on as it is.
    const isSamePractice =
      mode === 'practice' &&
      newest?.incident === (incident ?? null) &&
      (kata.own?.withdrawn || newest.contract === (await holdContract(transaction, kata.slug)));
    if (newest !== null && newest.endedAt === null && (newest.mode !== 'practice' || isSamePractice))
      return (await examRefusal(transaction, actor, newest, at)) ?? { kind: 'already-open' as const, attempt: newest };
    const opening = { accountId: actor.id, kata, mode, incident: incident ?? null, at };
    const opened = await openAttempt(transaction, opening, newest);
    if (opened.kind === 'open') await pairIncident(transaction, opening);
    return opened.kind === 'refused' ? opened : { kind: 'started' as const, attempt: opened.attempt };
  };
  const outcome = await database().$transaction(open);
  if (outcome.kind === 'refused') return outcome;
  return { kind: outcome.kind, attempt: await selectLockedAttempt(asViewer(actor), outcome.attempt) };
}

export type StartPosted =
  /**
   * `path` leads to the attempt's page. Its fragment tells the page that the learner has just begun
   * (app/_ui/browser/use-arrival-focus).
   */
  { kind: 'open'; path: string } | Refused;

/**
 * Starts an attempt from a native form post, which a page sends before it has hydrated.
 * `data` holds `kata`, `mode`, `incident` if the kata has incidents, and the `language` that the page should open in.
 */
export async function startByForm(actor: Caller, data: FormData): Promise<StartPosted> {
  const given = Object.fromEntries(['kata', 'mode', 'incident'].map((name) => [name, data.get(name) ?? undefined]));
  const language = languageSchema.safeParse(data.get('language')).data;
  const answer = await start(actor, { ...given, language });
  return answer.kind === 'refused' ? answer : { kind: 'open', path: begunPath(answer.attempt, language) };
}

/** `StartPosted`'s path. It names the language only for a coding kata. */
export function begunPath(
  { kata, incident }: Pick<AttemptDetail, 'kata' | 'incident'>,
  language: Language | undefined,
): string {
  const page = incident === null ? `/katas/${kata}` : `/katas/${kata}/${incident}`;
  return `${page}${language && !isProse(kata) ? `?language=${language}` : ''}#begun`;
}

const endSchema = z.object({
  attempt: z.uuid(),
  as: z.enum(['handed-in', 'abandoned']),
  despite: z.enum(obstacles).optional(),
});
export type EndRequest = z.infer<typeof endSchema>;

export type EndAnswer = Ended<AttemptDetail>;

/** Ends an attempt, either by submitting its remaining work or by giving up. */
export const end = (actor: Caller, given: unknown): Promise<EndAnswer> =>
  answerJson({ schema: endSchema, invalid: 'Invalid request to end an attempt.', act: endNow }, actor, given);

async function endNow(actor: Actor, request: EndRequest): Promise<EndAnswer> {
  const at = now();
  const outcome = await database().$transaction(async (transaction) => {
    const attempt = await lockAttempt(transaction, actor.id, request.attempt);
    if (attempt === null) return refused(missing.attempt);
    // Even an ended attempt, because the answer holds its text.
    return (await examRefusal(transaction, actor, attempt, at)) ?? endByLearner(transaction, attempt, request, at);
  });
  if (outcome.kind === 'refused') return outcome;
  return { ...outcome, attempt: await selectLockedAttempt(asViewer(actor), outcome.attempt) };
}

const openHintSchema = z.object({
  attempt: z.uuid(),
  /** 1, 2, 3… in the order of hints.md. */
  hint: z.number().int().min(1).max(100),
  /** Of an own kata: the version whose hints the page shows. */
  version: z.number().int().min(1).optional(),
  /** Set if the page could not report the hint at once. */
  openedMsAgo: z.number().int().min(0).default(0),
});
export type OpenHint = z.input<typeof openHintSchema>;

/** `hintsOpened` lists the numbers of the hints opened in this attempt, ascending. */
export type HintOpened =
  | { kind: 'noted'; hintsOpened: number[] }
  /** The page should report the hint again after sign-in. */
  | { kind: 'signed-out' }
  | Refused;

/**
 * Records that a hint was opened, which never affects the score. Only the first time counts. A hint opened before the
 * attempt ended may be reported afterwards.
 */
export function noteHint(actor: Caller, given: unknown): Promise<HintOpened> {
  const at = now();
  return answerJson(
    {
      schema: openHintSchema,
      invalid: 'Invalid hint request.',
      signedOut: { kind: 'signed-out' },
      find: {
        subject: (actor, { attempt }) => selectOwnAttempt(asViewer(actor), attempt),
        orSay: missing.attempt,
      },
      act: (actor, input, attempt) => note(actor, attempt, input, at),
    },
    actor,
    given,
  );
}

async function note(
  actor: Actor,
  attempt: Attempt,
  input: z.output<typeof openHintSchema>,
  at: Date,
): Promise<HintOpened> {
  const { attempt: attemptId, openedMsAgo } = input;
  const openedAt = new Date(Math.max(at.getTime() - openedMsAgo, attempt.startedAt.getTime()));
  const refusal = await examRefusal(database(), actor, attempt, openedAt);
  if (refusal !== null) return refusal;
  if (attempt.hintsOff) return refused('Hints are off in this exam.');
  const wasOpen = attempt.endedAt === null || openedAt <= attempt.endedAt;
  const decision = mayOpenHint(modeOf(attempt.mode));
  if (decision.kind === 'denied' && wasOpen) return refused(decision.message);
  if (!takesWork(attempt) && !wasOpen) return refused('This attempt has ended.');
  const kata = await readKata(database(), attempt);
  const hint = kata && (await currentHintNumber(database(), kata, input));
  if (hint === undefined) return refused('Hint not found.');
  await database().hintUse.createMany({ data: [{ attemptId, hint, openedAt }], skipDuplicates: true });
  const uses = await database().hintUse.findMany({ where: { attemptId }, orderBy: { hint: 'asc' } });
  return { kind: 'noted', hintsOpened: uses.map((use) => use.hint) };
}

const copySchema = z.object({
  attempt: z.uuid(),
  source: z.string().max(draftLimitBytes),
  prose: proseSchema.nullable(),
});
export type UnsavedCopy = z.infer<typeof copySchema>;

/** Checks whether the server has a text that a browser kept but never saw saved. */
export async function askAboutCopy(actor: Caller, given: unknown): Promise<CopyKnown> {
  if (actor !== null && !isActor(actor)) return { kind: 'hidden' };
  const answer = await answerJson({ schema: copySchema, act: compare }, actor, given);
  return answer.kind === 'refused' ? { kind: 'refused' } : answer;
}

const compare = async (actor: Actor, copy: UnsavedCopy): Promise<CopyKnown> =>
  actor.seat && actor.seat.attempt !== copy.attempt
    ? { kind: 'hidden' }
    : compareWithStored(asViewer(actor), copy, actor.seat?.attempt);
