/**
 * An analysis's shape, and the checks it must pass before a person reads it. Pure, so the page (at each pause in
 * typing) and the server (on submission) always agree. It checks only form: the key and a review decide whether an
 * answer is right.
 */
import { z } from 'zod';
import { countWords } from '#content/prose/prose.ts';
import { withoutCitations } from './citations.ts';
import { isClaimed, knownClaims, type Claims } from './claims.ts';
import {
  answersFinding,
  claimsFinding,
  compareQuotation,
  incidentFinding,
  quotationFinding,
  tooLong,
  totalWords,
  leastWordsPerAnswer,
  verbatimFinding,
  wordsFinding,
  type Finding,
} from './findings.ts';
import type { Question } from './questions.ts';

/**
 * Each field's limit, in UTF-16 code units. Twelve hundred English words take about 8,000, so real writing never
 * reaches these.
 */
export const fieldLimits = { incident: 100, answer: 10_000, quotation: 1_000, choice: 100, choices: 50 } as const;

/**
 * PostgreSQL rejects U+0000, and neither it nor JSON can carry a lone surrogate. Both become U+FFFD, so the writer sees
 * that something was there. Everything else is kept, including markup and bidirectional controls, because the text is
 * never run.
 */
const storable = (text: string): string => text.toWellFormed().replaceAll('\u0000', '\uFFFD');

const bounded = (field: string, limit: number) =>
  z
    .string()
    .max(limit, { error: ({ input }) => tooLong(field, String(input).length, limit) })
    .transform(storable);

const answer = bounded('This answer', fieldLimits.answer);

const idsSchema = z
  .array(bounded('The name of a choice', fieldLimits.choice))
  .max(fieldLimits.choices, { error: 'This analysis has too many choices.' });

/** Checks only shape and size, because drafts are incomplete. `checkAnalysis` decides whether it may be submitted. */
export const analysisSchema = z.strictObject({
  /** A slug, or '' until the learner chooses an incident. */
  incident: bounded('The incident’s name', fieldLimits.incident),
  /** Markdown, in the order of the questions. */
  answers: z.tuple([answer, answer, answer, answer, answer, answer]),
  /** One line of the publisher’s text, word for word. */
  quotation: bounded('The quotation', fieldLimits.quotation),
  /** Absent from the texts and drafts of versions without claims. */
  claims: idsSchema.transform(knownClaims).optional(),
  /** Those versions listed the concepts that the answers named. Nothing reads it. */
  concepts: idsSchema.optional(),
});
export type Analysis = z.infer<typeof analysisSchema>;

/** Counts each answer's words, excluding citations. */
export const wordsPerAnswer = ({ answers }: Pick<Analysis, 'answers'>): number[] =>
  answers.map((text) => countWords(withoutCitations(text)));

/** Whether one answer has its claim and enough words for feedback. */
export const isAnswered = (question: Question, claims: Claims | undefined, text: string): boolean =>
  isClaimed(question, claims) && countWords(withoutCitations(text)) >= leastWordsPerAnswer;

interface CheckOptions {
  /** The report, if the operator has imported it. */
  publisherText?: string;
  inPractice?: boolean;
}

/** Returns the findings in the page's order. If a field is too long, it reports only that and skips the counting. */
export function checkAnalysis(analysis: Analysis, { publisherText, inPractice }: CheckOptions = {}): Finding[] {
  const oversized = sizeFindings(analysis);
  if (oversized.length > 0) return oversized;
  const words = wordsPerAnswer(analysis);
  const total = words.reduce((sum, count) => sum + count, 0);
  return [
    incidentFinding(analysis.incident),
    claimsFinding(analysis.claims),
    answersFinding(words),
    wordsFinding(total, inPractice ? 0 : totalWords.least),
    quotationFinding(countWords(analysis.quotation)) ??
      verbatimFinding(compareQuotation(analysis.quotation, publisherText)),
  ];
}

function sizeFindings({ incident, answers, quotation }: Analysis): Finding[] {
  const fields: [field: string, size: number, limit: number][] = [
    ['The incident’s name', incident.length, fieldLimits.incident],
    ...answers.map((text, index): [string, number, number] => [`Answer ${index + 1}`, text.length, fieldLimits.answer]),
    ['The quotation', quotation.length, fieldLimits.quotation],
  ];
  return fields
    .filter(([, size, limit]) => size > limit)
    .map(([field, size, limit]): Finding => {
      return {
        check: 'size',
        state: 'too-long',
        field,
        size,
        limit,
        blocks: true,
        message: tooLong(field, size, limit),
      };
    });
}
