import type { Language } from '#contract/language/languages.ts';
import { findRule, readShippedMaterial, type RuleWords } from '../kata-files/material.ts';

/** A rule of a kata in the catalogue, as a page words it. */
export const findShippedRule = async (
  kata: string,
  rule: string,
  language?: Language,
): Promise<RuleWords | undefined> => findRule(await readShippedMaterial(kata), rule, language);
