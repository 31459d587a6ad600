/** Reads the report in the file that the operator named. */
import { createReadStream } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { OperatorError } from '#contract/command/failure.ts';
import { userPath } from '#contract/command/user-path.ts';
import { fileLimitBytes, type Report } from '#contract/text/saved-report.ts';
import { readApart } from '#domain/publication/reading/read-apart.ts';
import { root } from '#ops/build/root.ts';
import { inputPath } from '../grade/input-path.ts';

const reasons: Partial<Record<string, string>> = {
  ENOENT: 'there is no such file',
  EISDIR: 'it is a folder. Name the saved page itself, such as the .html file beside the folder',
  EACCES: 'permission denied',
};

/** Throws an OperatorError if the file holds no report. */
export async function readReport(path: string): Promise<Report> {
  const file = inputPath(path, userPath('.'));
  // Stops one byte past the limit, even in a pipe or a file of gigabytes.
  const bytes = await buffer(createReadStream(file, { end: fileLimitBytes })).catch((error: NodeJS.ErrnoException) => {
    throw new OperatorError(`cannot read ${file}: ${reasons[error.code ?? ''] ?? error.message}.`);
  });
  const reading = await readApart({ name: path, bytes }, { root });
  if (reading.kind === 'refused') throw new OperatorError(`${path}: ${reading.message}`);
  return reading.report;
}
