import { createHash } from 'node:crypto';
import { addsNoCode, addsNothing, indentsOtherwise } from '#content/attempt/beyond-starter.ts';
import type { KataTexts } from '#content/kata-files/material.ts';
import type { Mode } from '#contract/attempt/attempt.ts';
import type { Language } from '#contract/language/languages.ts';
import type { Attempt } from '#prisma/generated/client.ts';
import type { Reading } from '../bulk-sql.ts';
import { publicKatas } from '../kata/known-katas.ts';
import { readAttemptTexts } from '../kata/read-material.ts';
import { modeOf } from './mode.ts';

/** An editor's text before anyone has typed: only the signatures from memory, and the starter otherwise. */
export const untouched = (mode: Mode, texts: KataTexts): Partial<Record<Language, string>> =>
  mode === 'from-memory' ? texts.signatures : texts.starters;

const formerStarters = new Set(publicKatas.all.flatMap((kata) => kata.formerStarters ?? []));

/**
 * Whether an earlier version shipped exactly this starter or from-memory signature. An attempt that began before an
 * upgrade may still hold one as its draft, and must not submit it as the learner's work.
 */
const isFormerStarter = (source: string): boolean =>
  formerStarters.has(createHash('sha256').update(source).digest('hex').slice(0, 16));

/** Whether Python differs from its starter in indentation. Only an author's own starter can have a bug there. */
export const isReindented = (texts: KataTexts, language: Language, source: string, starter: string): boolean =>
  texts.hasOwnStarters === true && language === 'python' && indentsOtherwise(source, starter);

export const isResit = ({ sitting }: Pick<Attempt, 'sitting'>): boolean => sitting !== null && sitting > 1;

/**
 * Returns a test for whether a source is still the attempt's starter. A resit ignores comments as well as white space,
 * because its verdict would replace a grade.
 */
export async function starterTest(
  reading: Reading,
  attempt: Pick<Attempt, 'kata' | 'contract' | 'mode' | 'sitting'>,
  language: Language,
): Promise<(source: string) => boolean> {
  const texts = await readAttemptTexts(reading, attempt);
  const starter = untouched(modeOf(attempt.mode), texts)[language] ?? '';
  const isSame = isResit(attempt) ? addsNoCode : addsNothing;
  return (source) =>
    (isSame(source, starter, language) && !isReindented(texts, language, source, starter)) || isFormerStarter(source);
}
