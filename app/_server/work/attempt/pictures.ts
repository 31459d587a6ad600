/** Serves the pictures in a kata's texts. Each is as private as the texts that name it. */
import type { Kata } from '#content/kata-definition/kata.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { shownPictures, type TextFile } from '#contract/folder/pictures.ts';
import type { HotRequest } from '#contract/site/hot-route.ts';
import { mayUseKata } from '#domain/kata/policy.ts';
import { readKataPicture, readPictureList } from '#domain/kata/read-pictures.ts';
import { readPicture, type StoredPicture } from '#domain/kata/stored-pictures.ts';
import { maySeeKataTexts } from '#domain/work/access/hiding.ts';
import { listHidings } from '#domain/work/access/read-hidings.ts';
import { listOwnAttempts } from '#domain/work/attempt/own-attempts.ts';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { selectKata } from '#server/cohorts/kata/select-katas.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { type Actor, actorOf } from '#server/requests/session/actor.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import { textsOnShow } from './policy.ts';

/**
 * An SVG file that is opened on its own is a document. The sandbox gives it an origin without cookies, and runs none of
 * its scripts or forms. It can load nothing but the styles, pictures and fonts that it contains.
 */
const inertPolicy = "sandbox; default-src 'none'; style-src 'unsafe-inline'; img-src data:; font-src data:";

/** A picture that the reader may not see gets the same answer as one that does not exist. */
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
