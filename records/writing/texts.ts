/** What is written in each kind of writing, as it is kept: UTF-8 of JSON. */
import { argumentSchema, checkArgument } from '../../content/prose/argument.ts';
import { checkSentence, explanationLimit } from '../../content/prose/explanations.ts';
import { analysisSchema, checkAnalysis, wordsPerAnswer } from '../../content/katas/outage-postmortem/structure.ts';
import type { Analysis } from '../../content/katas/outage-postmortem/structure.ts';
import { countWords } from '../../content/prose/prose.ts';
import { z } from 'zod';
import { decodeText, encodeText } from '../../contract/text/codec.ts';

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

/** Reads what came from a browser or a draft. The report plays no part: whether a quotation stands in it is for the reviewer to judge. */
export function parseText(kind: WritingKind, given: unknown): Parsed {
  switch (kind) {
    case 'analysis': {
      const parsed = analysisSchema.safeParse(given);
      if (!parsed.success) return refused(parsed.error);
      const lacks = checkAnalysis(parsed.data)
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
      const lacks = complete ? [] : [`An argument needs at least 50 words. Yours has ${check.words}.`];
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

/** As it is written into the record. */
export function encodeWriting(text: WritingText): Uint8Array<ArrayBuffer> {
  const { kind: _kind, ...rest } = text;
  return encodeText(JSON.stringify(text.kind === 'analysis' ? text.analysis : rest));
}

/** Reads the record back; throws for bytes that `encodeWriting` never wrote. */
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
