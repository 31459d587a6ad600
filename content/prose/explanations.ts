/** The one-sentence explanations: what is asked of each required kata. Public; what a sentence must hold is its kata's explanation-key.ts. */
import { countSentences, countWords } from './prose.ts';

export interface ExplanationTask {
  kata: string;
  question: string;
  /** For whom: what the writer may take for granted. */
  reader: string;
}

export const explanationTasks: readonly ExplanationTask[] = [
  {
    kata: 'logical-clocks',
    question: 'How can counters put events in causal order without a wall clock?',
    reader: 'a programmer who has never heard of Lamport.',
  },
  {
    kata: 'raft-election',
    question: 'Why can a term never have two leaders, despite crashes, partitions and duplicated messages?',
    reader: 'a programmer who has never heard of Raft.',
  },
  {
    kata: 'idempotent-payments',
    question: 'How does a request that arrives many times move money only once?',
    reader: 'someone who has written a payment handler but never protected one against retries.',
  },
  {
    kata: 'outage-postmortem',
    question: 'What do you look for in an outage to identify what made it possible?',
    reader: 'someone who has been on call but has never read a research paper.',
  },
];

export const findExplanationTask = (kata: string): ExplanationTask | undefined =>
  explanationTasks.find((task) => task.kata === kata);

/** Long enough to say it, short enough to remember. */
export const explanationWords = { least: 6, most: 60 };
/** In UTF-16 units: what is refused before it is looked at. */
export const explanationLimit = 2000;

export type SentenceCheck = { kind: 'ready'; words: number } | { kind: 'refused'; message: string };

/** Exactly one sentence; what may be one is taken for one, and the reviewer sees it. The messages are for the writer. */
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
