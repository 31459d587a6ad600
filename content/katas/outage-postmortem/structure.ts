/**
 * An analysis's shape, and the checks it must pass before a person reads it. Pure, so the page (at each pause in
 * typing) and the server (on submission) always agree. It checks only form: a review decides whether an answer is
 * right.
 */
import { z } from 'zod';
import { countWords } from '#content/prose/prose.ts';
import { citedIn, withoutCitations } from './citations.ts';
import {
  answersFinding,
  compareQuotation,
  conceptsFinding,
  incidentFinding,
  quotationFinding,
  tooLong,
  verbatimFinding,
  wordsFinding,
  type Finding,
} from './findings.ts';

/**
 * Each field's limit, in UTF-16 code units. Twelve hundred English words take about 8,000, so real writing never
 * reaches these.
 */
export const fieldLimits = { incident: 100, answer: 10_000, quotation: 1_000, concept: 100, concepts: 50 } as const;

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

/** Checks only shape and size, because drafts are incomplete. `checkAnalysis` decides whether it may be submitted. */
export const analysisSchema = z.strictObject({
  /** A slug, or '' until the learner chooses an incident. */
  incident: bounded('The incident’s name', fieldLimits.incident),
  /** Markdown, in the order of the questions. */
  answers: z.tuple([answer, answer, answer, answer, answer, answer]),
  /** One line of the publisher’s text, word for word. */
  quotation: bounded('The quotation', fieldLimits.quotation),
  /** Concept ids from the glossary. */
  concepts: z
    .array(bounded('The name of a concept', fieldLimits.concept))
    .max(fieldLimits.concepts, { error: 'You can only cite the fifteen concepts.' }),
});
export type Analysis = z.infer<typeof analysisSchema>;

/** Counts each answer's words, excluding citations. */
export const wordsPerAnswer = ({ answers }: Pick<Analysis, 'answers'>): number[] =>
  answers.map((text) => countWords(withoutCitations(text)));

/**
 * Returns the findings in the page's order. If a field is too long, it reports only that and skips the counting.
 * `publisherText` is the report, if the operator has imported it.
 */
export function checkAnalysis(analysis: Analysis, { publisherText }: { publisherText?: string } = {}): Finding[] {
  const oversized = sizeFindings(analysis);
  if (oversized.length > 0) return oversized;
  const words = wordsPerAnswer(analysis);
  const quotation = quotationFinding(countWords(analysis.quotation));
  return [
    incidentFinding(analysis.incident),
    answersFinding(words),
    wordsFinding(words.reduce((sum, count) => sum + count, 0)),
    quotation,
    ...(quotation.blocks ? [] : [verbatimFinding(compareQuotation(analysis.quotation, publisherText))]),
    // A draft from an older page lists only the concepts that were cited with @.
    conceptsFinding([...analysis.concepts, ...citedIn(analysis.answers)]),
  ];
}

function sizeFindings({ incident, answers, quotation, concepts }: Analysis): Finding[] {
  const fields: [field: string, size: number, limit: number][] = [
    ['The incident’s name', incident.length, fieldLimits.incident],
    ...answers.map((text, index): [string, number, number] => [`Answer ${index + 1}`, text.length, fieldLimits.answer]),
    ['The quotation', quotation.length, fieldLimits.quotation],
    ...concepts.map((id): [string, number, number] => ['The name of a concept', id.length, fieldLimits.concept]),
  ];
  const findings = fields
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
  const field = 'The list of concepts';
  const size = concepts.length;
  const limit = fieldLimits.concepts;
  if (size <= limit) return findings;
  const message = tooLong(field, size, limit, 'entries');
  return [...findings, { check: 'size', state: 'too-long', field, size, limit, blocks: true, message }];
}
