/**
 * Reads a file in a child process. Some markup costs a parser minutes or gigabytes, and the site must keep answering.
 */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { z } from 'zod';
import { fileLimitBytes, fileTooLarge, printable, refused, textLimitBytes } from './report.ts';
import type { Reading, SavedFile } from './report.ts';

const readingSchema: z.ZodType<Reading> = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('refused'), message: z.string() }),
  z.object({
    kind: z.literal('read'),
    report: z.object({ title: z.string().nullable(), text: z.string(), words: z.int(), bodyWords: z.int() }),
  }),
]);

const tooComplex = refused('The file is too complex to read. Copy the report’s text into a .txt file and import that.');

/**
 * `root` is the repository: the child runs from source, also beside a built site. The time limit is below a proxy's
 * usual minute.
 */
export async function readApart(
  { name, bytes }: SavedFile,
  { root = process.cwd(), timeLimitMs = 30_000, heapLimitMiB = 512 } = {},
): Promise<Reading> {
  if (bytes.byteLength > fileLimitBytes) return fileTooLarge;
  const reader = join(/* turbopackIgnore: true */ root, 'records/publication/reading/reader.ts');
  const args = [`--max-old-space-size=${heapLimitMiB}`, reader, printable(name)];
  const options = { timeout: timeLimitMs, killSignal: 'SIGKILL', maxBuffer: 4 * textLimitBytes } as const;
  const printed = await new Promise<string | null>((resolve, reject) => {
    const child = execFile(process.execPath, args, options, (error, stdout, stderr) => {
      if (error === null) resolve(stdout);
      // Both limits end the child with a signal, and a full call stack with a RangeError. Any other failure is our bug.
      else if (error.signal || stderr.includes('RangeError')) resolve(null);
      else reject(new Error('The report reader failed.', { cause: error }));
    });
    // The pipe breaks if the child ends early, and the callback reports why.
    child.stdin?.on('error', () => {}).end(bytes);
  });
  return printed === null ? tooComplex : readingSchema.parse(JSON.parse(printed));
}
