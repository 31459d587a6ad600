/**
 * Formats a source, or counts a function's lines as the judge does. Prettier takes long enough to delay typing, and is
 * large enough to download only once for both.
 */
import '../zod-without-eval.ts';
import { z } from 'zod';
import { formatSource } from '../../../content/source/format-source.ts';
import { countLines } from '../../../content/source/line-count.ts';
import { languageSchema } from '../../../contract/languages.ts';
import type { FormatterReply } from './ask-formatter.ts';

const text = { source: z.string(), language: languageSchema };
const questionSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('format'), ...text, counted: z.string().nullable() }),
  z.object({ kind: z.literal('count'), ...text, name: z.string() }),
]);

self.addEventListener('message', ({ data, ports: [port] }: MessageEvent<unknown>) => {
  const question = questionSchema.parse(data);
  const answering: Promise<unknown> =
    question.kind === 'format'
      ? formatSource(question.source, question.language, question.counted)
      : countLines(question.source, question.language, question.name);
  void answering.then((answer) => port!.postMessage({ answer } satisfies FormatterReply));
});
