/** Tells whether two analyses are nearly the same text. Pure. */
import { withoutCitations } from './citations.ts';
import type { Analysis } from './structure.ts';

type Answered = Pick<Analysis, 'answers'>;

const phraseWords = 3;

/**
 * Of the shorter text's phrases, so that padding hides nothing. Changing one word in eight stays above it. Reusing the
 * two answers that say “not involved” stays below it.
 */
const leastShared = 0.6;

function phrasesOf({ answers }: Answered): Set<string> {
  const text = withoutCitations(answers.join(' '))
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(/\p{Cf}/gu, '');
  // Scripts without spaces count by the character.
  const words = text.match(/[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}]|[\p{L}\p{M}\p{N}]+/gu) ?? [];
  return new Set(words.slice(phraseWords - 1).map((_, index) => words.slice(index, index + phraseWords).join(' ')));
}

export function isNearCopy(analysis: Answered, others: readonly Answered[]): boolean {
  const own = phrasesOf(analysis);
  return others.some((other) => {
    const theirs = phrasesOf(other);
    const shared = [...theirs].filter((phrase) => own.has(phrase)).length;
    return shared > 0 && shared >= leastShared * Math.min(own.size, theirs.size);
  });
}
