/** Runs Prettier off the page's thread. Each request carries its own port for the reply. */
import { languageSchema } from '../../../contract/languages.ts';
import '../zod-without-eval.ts';
import { z } from 'zod';
import { formatSource } from '../../../content/source/format-source.ts';

const questionSchema = z.object({ source: z.string(), language: languageSchema, counted: z.string().nullable() });

self.addEventListener('message', ({ data, ports: [port] }: MessageEvent<unknown>) => {
  const { source, language, counted } = questionSchema.parse(data);
  void formatSource(source, language, counted).then((formatted) => port?.postMessage(formatted));
});
