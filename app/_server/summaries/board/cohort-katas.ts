/**
 * The katas that a cohort's pages and files may name: ours and its own. Another cohort's stay out even if the reader
 * teaches both, because pages get projected and files get passed on.
 */
import type { Course } from '#content/course/course.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { knownKatasWith, publicKatas, type KnownKatas } from '#domain/kata/known-katas.ts';
import { selectKatas } from '#server/cohorts/kata/select-katas.ts';
import type { Actor } from '#server/requests/session/actor.ts';

/** For staff, with only the own katas that the course sets today. */
export function katasOf({ assignments }: Course): KnownKatas {
  const own = assignments.flatMap(({ kata, definition }) => (definition.own ? [[kata, definition] as const] : []));
  return knownKatasWith([...new Map(own).values()]);
}

/** Enough to name `items`, even if the course no longer sets their katas. If all are on ours, it costs no statement. */
export async function selectCohortKatas(
  reader: Actor,
  cohortId: string,
  items: readonly { kata: string }[],
): Promise<KnownKatas> {
  if (!items.some(({ kata }) => isOwnKata(kata))) return publicKatas;
  const { all } = await selectKatas(reader);
  return knownKatasWith(all.filter(({ own }) => own?.cohort === cohortId));
}

/** Whether a cohort whose katas are `katas` sees more of some work than that it exists. */
export const showsWorkOn = (katas: KnownKatas, { kata }: { kata: string }): boolean =>
  !isOwnKata(kata) || katas.find(kata) !== undefined;
