/** One-sentence explanations. The task is public; its rubric is in the kata's rubric-key.yaml. */
import { countSentences, countWords } from './prose.ts';

/** Long enough to say it, short enough to remember. */
export const explanationWords = { least: 6, most: 60 };
/** In UTF-16 code units. Longer text is rejected without being examined. */
export const explanationLimit = 2000;

export type SentenceCheck = { kind: 'ready'; words: number } | { kind: 'refused'; message: string };

/**
 * Requires exactly one sentence. Doubtful cases pass, because the reviewer sees them. The messages are for the writer.
 */
export function checkSentence(text: string): SentenceCheck {
  if (text.length > explanationLimit) return { kind: 'refused', message: 'This is too long for one sentence.' };
  const found = countSentences(text);
  if (found === 0) return { kind: 'refused', message: 'Write one sentence.' };
  if (found > 1) return { kind: 'refused', message: `Write exactly one sentence. You have ${found}.` };
  const words = countWords(text);
  const { least, most } = explanationWords;
  if (words < least) return { kind: 'refused', message: `Write at least ${least} words. You have ${words}.` };
  if (words > most) return { kind: 'refused', message: `Write at most ${most} words. You have ${words}.` };
  return { kind: 'ready', words };
}
