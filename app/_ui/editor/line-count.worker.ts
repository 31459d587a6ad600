/**
 * Counts a function's lines as the judge does. It runs in a worker because Prettier takes long enough to delay typing.
 */
import { languageSchema } from '../../../contract/languages.ts';
import '../zod-without-eval.ts';
import { z } from 'zod';
import { countLines } from '../../../content/source/line-count.ts';

const questionSchema = z.object({ source: z.string(), language: languageSchema, name: z.string() });

self.addEventListener('message', ({ data }: MessageEvent<unknown>) => {
  const { source, language, name } = questionSchema.parse(data);
  void countLines(source, language, name).then((count) => self.postMessage(count));
});
