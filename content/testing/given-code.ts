/** What a learner is given in a kata that is not a folder, for tests that cannot wait for `readKataTexts`. */
import { join } from 'node:path';
import type { Language } from '#contract/language/languages.ts';
import { findKata } from '../catalogue.ts';
import { readContract, readSignatures } from '../kata-files/read-code.ts';

const directory = (slug: string): string => join(import.meta.dirname, '../katas', slug);

export const givenContract = (slug: string, language: Language): string => readContract(directory(slug), language);

export const givenSignatures = (slug: string, language: Language): string =>
  readSignatures(directory(slug), language, findKata(slug)!);
