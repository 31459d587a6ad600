/**
 * Reads a file in a child process. Some markup costs a parser minutes or gigabytes, and the site must keep answering.
 */
import { join } from 'node:path';
import { z } from 'zod';
import { refused } from '#contract/text/refused.ts';
import {
  fileLimitBytes,
  fileTooLarge,
  printable,
  textLimitBytes,
  type Reading,
  type SavedFile,
} from '#contract/text/saved-report.ts';
import { runReader } from '#domain/file/run-reader.ts';

const readingSchema: z.ZodType<Reading> = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('refused'), message: z.string() }),
  z.object({
    kind: z.literal('read'),
    report: z.object({ title: z.string().nullable(), text: z.string(), words: z.int(), bodyWords: z.int() }),
  }),
]);

const tooComplex = refused('The file is too complex to read. Copy the report’s text into a .txt file and import that.');
const stopped = refused(
  'The server ran out of time, and may be busy. Wait a minute and try again. If this keeps happening, import the report’s text as a .txt file.',
);

/**
 * `root` is the repository: the child runs from source, also beside a built site. The time limit is below a proxy's
 * usual minute.
 */
export async function readApart(
  { name, bytes }: SavedFile,
  { root = process.cwd(), timeLimitMs = 30_000, heapLimitMiB = 512 } = {},
): Promise<Reading> {
  if (bytes.byteLength > fileLimitBytes) return fileTooLarge;
  const reader = join(/* turbopackIgnore: true */ root, 'domain/publication/reading/reader.ts');
  const limits = { timeLimitMs, heapLimitMiB, outputLimitBytes: 4 * textLimitBytes };
  const end = await runReader([reader, printable(name)], bytes, limits);
  if (end.kind === 'stopped') return stopped;
  return end.kind === 'too-complex' ? tooComplex : readingSchema.parse(JSON.parse(end.text));
}
