/** What an actor may read of a kata now: its texts, its rules, its pictures, and their own last work on it. */
import type { Kata } from '#content/kata-definition/kata.ts';
import type { KataTexts, Worded } from '#content/kata-files/material.ts';
import { ruleGuide, type RuleGuide } from '#content/kata-text/prompt-outline.ts';
import { bareContracts } from '#content/source/bare-contract.ts';
import type { Work } from '#contract/attempt/newest-draft.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { shownPictures, type TextFile } from '#contract/folder/pictures.ts';
import type { Language } from '#contract/language/languages.ts';
import type { HotRequest } from '#contract/site/hot-route.ts';
import { mayUseKata } from '#domain/kata/policy.ts';
import { readMaterial } from '#domain/kata/read-material.ts';
import { readKataPicture, readPictureList } from '#domain/kata/read-pictures.ts';
import { readPicture, type StoredPicture } from '#domain/kata/stored-pictures.ts';
import { maySeeKataTexts, recalls } from '#domain/work/access/hiding.ts';
import { listHidings } from '#domain/work/access/read-hidings.ts';
import { selectLatestWork } from '#domain/work/attempt/detail.ts';
import { listOwnAttempts } from '#domain/work/attempt/own-attempts.ts';
import type { Attempt } from '#prisma/generated/client.ts';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { selectKata } from '#server/cohorts/kata/select-katas.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { actorOf, type Actor } from '#server/requests/session/actor.ts';
import type { Session } from '#server/requests/session/session-token.ts';

export type SeenTexts =
  | ({ kind: 'shown'; inWordsOf(language: Language): Worded } & KataTexts)
  /** `contracts` have no comments, and only an attempt from memory at this kata gets any. */
  | ({ kind: 'hidden'; message: string } & Pick<KataTexts, 'signatures' | 'contracts'>);

async function selectKnownKata(actor: Actor, slug: string): Promise<Kata> {
  const kata = await selectKata(actor, slug);
  if (kata === undefined) throw new RangeError(`there is no kata ${JSON.stringify(slug)}`);
  return kata;
}

/** The texts of a kata that this actor may see now. Throws if they know of no such kata. */
export async function selectKataTexts(actor: Actor, kata: string): Promise<SeenTexts> {
  const known = await selectKnownKata(actor, kata);
  const usable = mayUseKata(known);
  if (usable.kind === 'denied') return { kind: 'hidden', message: usable.message, signatures: {}, contracts: {} };
  const [material, hidings] = await Promise.all([readMaterial(database(), known), listHidings(asViewer(actor))]);
  const { texts } = material;
  const decision = maySeeKataTexts(hidings, kata);
  if (decision.kind === 'denied') {
    const contracts = recalls(hidings, kata) ? bareContracts(texts.contracts) : {};
    return { kind: 'hidden', message: decision.message, signatures: texts.signatures, contracts };
  }
  // An exam's page must not even carry hints that are off. Each exam has a hiding, so others need no statement.
  const attempts = hidings.length > 0 ? await listOwnAttempts(asViewer(actor), kata) : [];
  const off = attempts.some(({ endedAt, hintsOff }) => endedAt === null && hintsOff) && { hints: [] };
  return { kind: 'shown', ...texts, ...off, inWordsOf: (language) => ({ ...material.textsIn(language), ...off }) };
}

/** The editor's initial content if no attempt is open. Throws if the actor knows of no such kata. */
export const selectPracticeWork = async (actor: Actor, slug: string): Promise<Work> =>
  selectLatestWork(asViewer(actor), await selectKnownKata(actor, slug));

/**
 * Tells a verdict where the prompt states each rule, and which hint helps with it. Null while an attempt from memory
 * hides the kata's texts, and for an unknown kata.
 */
export async function selectRuleGuide(actor: Actor, kata: string): Promise<RuleGuide | null> {
  if (!(await selectKata(actor, kata))) return null;
  const texts = await selectKataTexts(actor, kata);
  return texts.kind === 'shown' ? ruleGuide(kata, texts.inWordsOf('typescript')) : null;
}

/**
 * An SVG file that is opened on its own is a document. The sandbox gives it an origin without cookies, and runs none of
 * its scripts or forms. It can load nothing but the styles, pictures and fonts that it contains.
 */
const inertPolicy = "sandbox; default-src 'none'; style-src 'unsafe-inline'; img-src data:; font-src data:";

/** A picture is as private as the texts that name it. A hidden one gets the same answer as a missing one. */
export async function answerPicture(
  session: Session | null,
  { slug, hash }: Record<'slug' | 'hash', string>,
  request: Pick<HotRequest, 'headers'>,
): Promise<Response> {
  const actor = /^[\da-f]{64}$/.test(hash) ? await actorOf(session, 'seated') : null;
  const read = actor && ((await asReader(actor, slug, hash)) ?? (await asManager(actor, slug, hash)));
  const headers = {
    // A browser may keep the picture, but must ask each time whether it may still show it.
    'Cache-Control': 'private, no-cache',
    ETag: `"${hash}"`,
    'Content-Security-Policy': inertPolicy,
    'Cross-Origin-Resource-Policy': 'same-origin',
    'X-Content-Type-Options': 'nosniff',
  };
  if (read && request.headers.get('if-none-match')?.includes(hash)) return new Response(null, { status: 304, headers });
  const picture = await read?.();
  if (!picture) return new Response('Picture not found.', { status: 404, headers: { 'Cache-Control': 'no-store' } });
  return new Response(picture.bytes, { headers: { ...headers, 'Content-Type': picture.type } });
}

/** Null if the actor may not see the picture. */
type Permit = (() => Promise<StoredPicture | undefined>) | null;

async function asReader(actor: Actor, slug: string, hash: string): Promise<Permit> {
  const kata = await selectKata(actor, slug);
  if (!kata) return null;
  const seen = await listSeenTexts(actor, kata);
  const isSeen = shownPictures(await readPictureList(database(), kata)).some(
    ([, picture]) => picture.hash === hash && picture.namedIn.some((text) => seen.includes(text)),
  );
  return isSeen ? () => readKataPicture(database(), kata, hash) : null;
}

/** It must agree with `selectKataTexts`, and with what the workbench renders. */
async function listSeenTexts(actor: Actor, kata: Kata): Promise<TextFile[]> {
  if (mayUseKata(kata).kind === 'denied') return [];
  const [hidings, attempts] = await Promise.all([
    listHidings(asViewer(actor)),
    listOwnAttempts(asViewer(actor), kata.slug),
  ]);
  return maySeeKataTexts(hidings, kata.slug).kind === 'denied' ? [] : textsOnShow(attempts[0]);
}

/**
 * Which texts the workbench shows to a reader who may see the task, given their latest attempt. An exam has no opening,
 * and perhaps no hints. Only practice has steps.
 */
function textsOnShow(latest: Pick<Attempt, 'mode' | 'endedAt' | 'hintsOff' | 'examCohortId'> | undefined): TextFile[] {
  const open = latest?.endedAt === null ? latest : undefined;
  const texts: TextFile[] = ['prompt.md'];
  if (!open?.examCohortId) texts.push('opening.md');
  if (!open?.hintsOff) texts.push('hints.md');
  if (latest?.mode === 'practice') texts.push('steps.md');
  return texts;
}

/** Managers may download every version and preview the latest upload, so they may see all their cohort's pictures. */
async function asManager(actor: Actor, slug: string, hash: string): Promise<Permit> {
  if (actor.seat || !isOwnKata(slug)) return null;
  const kata = await database().ownKata.findFirst({
    where: { slug, cohort: { pictures: { some: { hash } } } },
    select: { cohortId: true },
  });
  const cohort = kata && (await selectManagedCohort(actor, kata.cohortId));
  return cohort && (() => readPicture(database(), cohort.id, hash));
}
