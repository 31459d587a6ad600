/** Starts an attempt. Two concurrent starts create one attempt. */
import { z } from 'zod';
import type { Kata } from '#content/kata-definition/kata.ts';
import { modes } from '#contract/attempt/attempt.ts';
import { languageSchema, languageTraits, type Language } from '#contract/language/languages.ts';
import { now } from '#domain/clock.ts';
import { allowed, denied, type Decision } from '#domain/decision.ts';
import { holdContract } from '#domain/kata/own-rows.ts';
import { selectLockedAttempt, type AttemptDetail } from '#domain/work/attempt/detail.ts';
import { lockNewest, openAttempt } from '#domain/work/attempt/open.ts';
import { isProse } from '#domain/work/draft/read-drafts.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { mayAnalyse, selectOptionalShown } from '#server/cohorts/incident/for-learner.ts';
import { pairIncident } from '#server/cohorts/incident/personal.ts';
import { selectKata } from '#server/cohorts/kata/select-katas.ts';
import { database } from '#server/database.ts';
import { isOffered, notOfferedWords } from '#server/people/account/offered-languages.ts';
import { asViewer } from '#server/readers.ts';
import { missing, type Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { examRefusal, mayStart } from './policy.ts';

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
 * In all other cases, an open attempt is returned instead.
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
