/** The six questions of every analysis, which are written in questions.yaml. */
import { questions as written } from '#content/prose/generated/public/questions.ts';

export interface Question {
  /** Reviews store it, so never reuse it for another question. */
  id: 'fallacy' | 'failure-model' | 'time' | 'detector' | 'consensus' | 'prevention';
  question: string;
  /** What the question's terms mean, for someone who has taken no course. */
  terms: string;
  /** Leads into its choices (choices.ts), of which a claim takes `picks`. */
  claim: string;
  picks: 1 | 2;
  /** What a good answer does, and what to quote. */
  guidance: string;
  /** A good answer's typical length. It is only advice: the checks cover just the total and the minimum. */
  words: { from: number; to: number };
}

export const questions: readonly [Question, Question, Question, Question, Question, Question] = written;
