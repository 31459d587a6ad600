/** The one way in which the site looks a kata up. It answers for a reader, who may know some cohorts' own katas. */
import { cache } from 'react';
import type { Kata } from '#content/kata-definition/kata.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { knownKatasWith, publicKatas, type KnownKatas } from '#domain/kata/known-katas.ts';
import { mayUseKata } from '#domain/kata/policy.ts';
import { listOwnKatasInUse, selectOwnKata } from '#domain/work/access/own-katas.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';

type Reader = Pick<Actor, 'id' | 'operator' | 'siteHasOwnKatas'>;

/** `slug` may be any string. Undefined if the reader may not know of it. One of ours costs no statement. */
export const selectKata = async (reader: Reader, slug: string): Promise<Kata | undefined> =>
  isOwnKata(slug) ? readOne(reader.id, reader.operator, slug) : publicKatas.find(slug);

/** For lists and titles. Of the own katas, it has only those in use. Read once per page. */
export const selectKatas = async (reader: Reader): Promise<KnownKatas> =>
  reader.siteHasOwnKatas === false ? publicKatas : readAll(reader.id, reader.operator);

/** The same for the reader's own pages, on which an operator has no use for other cohorts' katas. */
export const selectPersonalKatas = (reader: Reader): Promise<KnownKatas> => selectKatas({ ...reader, operator: false });

/** The own katas that "Go to" offers. It loads ours itself. */
export async function listOpenKatas(reader: Reader): Promise<Pick<Kata, 'slug' | 'title'>[]> {
  return (await selectPersonalKatas(reader)).all
    .filter((kata) => kata.own && mayUseKata(kata).kind === 'allowed')
    .map(({ slug, title }) => ({ slug, title }));
}

/** As `KnownKatas.titleOf`, for a page about one kata. */
export const selectKataTitle = async (reader: Reader, slug: string): Promise<string> =>
  (await selectKata(reader, slug))?.title ?? publicKatas.titleOf(slug);

const readOne = cache((id: string, operator: boolean, slug: string) => selectOwnKata(asViewer({ id, operator }), slug));

const readAll = cache(async (id: string, operator: boolean) =>
  knownKatasWith(await listOwnKatasInUse(asViewer({ id, operator }))),
);
