/** Finds the kata that a request names. People know an own kata by its name, because its slug is random. */
import type { Kata } from '#content/kata-definition/kata.ts';
import { isLaterKata, laterKatas, qualifiedName } from '#content/reserved-slugs.ts';
import { mayUseKata } from '#domain/kata/policy.ts';
import { selectKata, selectKatas } from '#server/cohorts/kata/select-katas.ts';
import { database } from '#server/database.ts';
import { missing } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { failure } from './handler.ts';

export const isUsable = (kata: Kata): boolean => mayUseKata(kata).kind === 'allowed';

/**
 * A slug comes before a name, unless it is that of a later kata of ours, which then needs its qualified name. Undefined
 * if the actor knows of no such kata. The kata may be closed to them, and the caller can then say why.
 */
export async function selectNamedKata(actor: Actor, name: string): Promise<Kata | Response | undefined> {
  const qualified = laterKatas.find(({ slug }) => qualifiedName(slug) === name);
  if (qualified) return selectKata(actor, qualified.slug);
  const bySlug = await selectKata(actor, name);
  if (bySlug !== undefined && !isLaterKata(name)) return bySlug;
  const rows = await database().ownKata.findMany({
    where: { name, cohort: actor.operator ? {} : { memberships: { some: { accountId: actor.id } } } },
    select: { slug: true },
    orderBy: { createdAt: 'desc' },
  });
  const known = (await Promise.all(rows.map(({ slug }) => selectKata(actor, slug)))).flatMap((kata) => kata ?? []);
  const usable = known.filter(isUsable);
  if (usable.length <= 1) return usable[0] ?? known[0] ?? bySlug;
  const slugs = usable.map(({ slug }) => slug).join(', ');
  return failure('invalid', `Several katas have this name. Use one of their slugs, newest first: ${slugs}.`);
}

/** The refusal lists the names that the actor could use instead. */
export async function requireNamedKata(actor: Actor, name: string): Promise<Kata | Response> {
  const kata = await selectNamedKata(actor, name);
  if (kata) return kata;
  return failure('not-found', `${missing.kata} Choose one of: ${namesOf((await selectKatas(actor)).all).join(', ')}.`);
}

/** The shortest way to name each of these katas that takes code. */
function namesOf(katas: readonly Kata[]): string[] {
  const isHidden = (slug: string): boolean => isLaterKata(slug) && katas.some(({ own }) => own?.name === slug);
  const nameOf = ({ slug, own }: Kata): string => own?.name ?? (isHidden(slug) ? qualifiedName(slug) : slug);
  const usable = katas.filter((kata) => kata.languages.length > 0 && isUsable(kata));
  const isClear = (name: string): boolean => usable.filter((kata) => nameOf(kata) === name).length === 1;
  return usable.map((kata) => (isClear(nameOf(kata)) ? nameOf(kata) : kata.slug));
}
