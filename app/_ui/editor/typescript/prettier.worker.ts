/**
 * Formats a source, or counts a function's lines as the judge does. Prettier takes long enough to delay typing, and is
 * large enough to download only once for both.
 */
import { formatSource } from '#content/source/format-source.ts';
import { countLines } from '#content/source/line-count.ts';
import type { FormatterQuestion, FormatterReply } from '../checks/ask-formatter.ts';

type Question = Exclude<FormatterQuestion, { kind: 'check' }>;

self.addEventListener('message', ({ data: question, ports: [port] }: MessageEvent<Question>) => {
  const answering: Promise<unknown> =
    question.kind === 'format'
      ? formatSource(question.source, question.language, question.counted)
      : countLines(question.source, question.language, question.name);
  void answering.then((answer) => port!.postMessage({ answer } satisfies FormatterReply));
});
