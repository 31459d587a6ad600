/** Names rules for people. Addresses and exports use their ids instead. */
import { findRule, type Material } from '#content/kata-files/material.ts';
import { titleFromId } from '#content/words/verdict-titles.ts';
import { withoutTypesetting } from '#content/words/visible-text.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import type { Language } from '#contract/language/languages.ts';
import type { KnownKatas } from '#domain/kata/known-katas.ts';
import { readMaterial, readMaterialBySlug } from '#domain/kata/read-material.ts';
import { database } from '#server/database.ts';

/** Code is in backticks. Without a `language`, the title keeps the suite's own names. */
export type TitleOfRule = (kata: string, rule: string, language?: Language) => string;

/** A rule that today's suite lacks gets a title from its id, unless its kata is none of `katas`. */
export async function readRuleTitles(katas: Pick<KnownKatas, 'all'>): Promise<TitleOfRule> {
  const materials = new Map(
    await Promise.all(katas.all.map(async (kata) => [kata.slug, await readMaterial(database(), kata)] as const)),
  );
  const titleOf: TitleOfRule = (kata, rule, language) => {
    if (isOwnKata(kata) && !materials.has(kata)) return 'A rule of another course’s kata';
    // Pages put it into sentences of ours, which pass through the strict filter.
    return withoutTypesetting(findRule(materials.get(kata), rule, language)?.title ?? titleFromId(rule));
  };
  // A cohort's page names one rule for many learners.
  const known = new Map<string, string>();
  return (...asked) => {
    const key = asked.join(' ');
    if (!known.has(key)) known.set(key, titleOf(...asked));
    return known.get(key)!;
  };
}

export const readVerdictMaterial = (slug: string, version?: number | null): Promise<Material | undefined> =>
  readMaterialBySlug(database(), slug, version);

/** For the middle of a sentence of plain text. */
export const quoted =
  (titleOf: TitleOfRule): TitleOfRule =>
  (kata, rule, language) =>
    `“${titleOf(kata, rule, language).replaceAll('`', '')}”`;
