import { createHash } from 'node:crypto';
import { catalogue } from '#content/catalogue.ts';
import type { KataTexts } from '#content/kata-files/read-kata.ts';
import type { Mode } from '#contract/attempt/attempt.ts';
import type { Language } from '#contract/language/languages.ts';

/** An editor's text before anyone has typed: only the signatures from memory, and the starter otherwise. */
export const untouched = (mode: Mode, texts: KataTexts): Partial<Record<Language, string>> =>
  mode === 'from-memory' ? texts.signatures : texts.starters;

const formerStarters = new Set(catalogue.flatMap((kata) => kata.formerStarters ?? []));

/**
 * Whether an earlier version shipped exactly this starter or from-memory signature. An attempt that began before an
 * upgrade may still hold one as its draft, and must not submit it as the learner's work.
 */
export const isFormerStarter = (source: string): boolean =>
  formerStarters.has(createHash('sha256').update(source).digest('hex').slice(0, 16));
