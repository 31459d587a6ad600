/** The text of each kind of writing, and its stored form: JSON in UTF-8. */
import { z } from 'zod';
import {
  analysisSchema,
  checkAnalysis,
  wordsPerAnswer,
  type Analysis,
} from '#content/katas/outage-postmortem/structure.ts';
import { argumentLeastWords, argumentSchema, checkArgument } from '#content/prose/argument.ts';
import { checkSentence, explanationLimit } from '#content/prose/explanations.ts';
import { countWords } from '#content/prose/prose.ts';
import { decodeText, encodeText } from '#contract/text/codec.ts';

export type WritingKind = 'analysis' | 'argument' | 'explanation';

export type WritingText =
  | { kind: 'analysis'; analysis: Analysis }
  | { kind: 'argument'; argument: string }
  | { kind: 'explanation'; sentence: string };

const explanationSchema = z.object({
  sentence: z.string().max(explanationLimit, 'This is too long for one sentence.'),
});

export type Parsed =
  | { kind: 'parsed'; text: WritingText; words: number; complete: boolean; lacks: string[] }
  | { kind: 'refused'; message: string };

/**
 * Parses and checks input from a browser or a draft. It ignores the publisher's report: the reviewer decides whether a
 * quotation occurs in it.
 */
export function parseText(kind: WritingKind, given: unknown, { inPractice = false } = {}): Parsed {
  switch (kind) {
    case 'analysis': {
      const parsed = analysisSchema.safeParse(given);
      if (!parsed.success) return refused(parsed.error);
      const lacks = checkAnalysis(parsed.data, { inPractice })
        .filter((finding) => finding.blocks)
        .map((finding) => finding.message);
      const words = wordsPerAnswer(parsed.data).reduce((sum, count) => sum + count, 0);
      return { kind: 'parsed', text: { kind, analysis: parsed.data }, words, complete: lacks.length === 0, lacks };
    }
    case 'argument': {
      const parsed = argumentSchema.safeParse(given);
      if (!parsed.success) return refused(parsed.error);
      const check = checkArgument(parsed.data);
      const complete = check.kind === 'ready';
      const lacks = complete
        ? []
        : [`An argument needs at least ${argumentLeastWords} words. Yours has ${check.words}.`];
      return { kind: 'parsed', text: { kind, ...parsed.data }, words: check.words, complete, lacks };
    }
    case 'explanation': {
      const parsed = explanationSchema.safeParse(given);
      if (!parsed.success) return refused(parsed.error);
      const check = checkSentence(parsed.data.sentence);
      const lacks = check.kind === 'ready' ? [] : [check.message];
      const words = countWords(parsed.data.sentence);
      return { kind: 'parsed', text: { kind, ...parsed.data }, words, complete: check.kind === 'ready', lacks };
    }
  }
}

const refused = (error: z.ZodError): Parsed => ({
  kind: 'refused',
  message: error.issues[0]?.message ?? 'Couldn’t read this text.',
});

/** Encodes the text as the database stores it, without its kind. */
export function encodeWriting(text: WritingText): Uint8Array<ArrayBuffer> {
  const { kind: _kind, ...rest } = text;
  return encodeText(JSON.stringify(text.kind === 'analysis' ? text.analysis : rest));
}

/** Decodes a stored text. Throws for bytes that `encodeWriting` didn't write. */
export function decodeWriting(kind: WritingKind, bytes: Uint8Array): WritingText {
  const given: unknown = JSON.parse(decodeText(bytes));
  switch (kind) {
    case 'analysis':
      return { kind, analysis: analysisSchema.parse(given) };
    case 'argument':
      return { kind, argument: argumentSchema.parse(given).argument };
    case 'explanation':
      return { kind, sentence: explanationSchema.parse(given).sentence };
  }
}

/** The same, for a caller that knows the kind. */
export const decodeAnalysis = (bytes: Uint8Array): Analysis => analysisSchema.parse(JSON.parse(decodeText(bytes)));
