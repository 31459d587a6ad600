/** Reads a roster in a child process. An odd list of 1 MB can take minutes, and the site must keep answering. */
import { join } from 'node:path';
import type { Choice, GivenList } from '#contract/roster/row.ts';
import { runReader } from '#domain/file/run-reader.ts';
import { refused } from '#server/refusal.ts';
import type { Read } from './read-roster.ts';

const tooComplex = refused('This list is too complex to read. Keep only the names and emails, then try again.');
const stopped = refused(
  'The server ran out of time, and may be busy. Wait a minute and try again. If this keeps happening, paste the list’s columns instead.',
);

/** Lists take turns, so that many at once cost no more than one core and one heap. */
let previous: Promise<unknown> = Promise.resolve();

export async function readApart(list: GivenList, choice: Choice = {}, timeLimitMs = 15_000): Promise<Read> {
  // The child runs from source, also beside a built site.
  const reader = join(/* turbopackIgnore: true */ process.cwd(), 'app/_server/cohorts/roster/reading/reader.ts');
  const limits = { timeLimitMs, heapLimitMiB: 512, outputLimitBytes: 64 * 2 ** 20 };
  const turn = previous.then(() => runReader([reader], JSON.stringify({ list, choice }), limits));
  previous = turn.catch(() => undefined);
  const end = await turn;
  if (end.kind === 'stopped') return stopped;
  return end.kind === 'too-complex' ? tooComplex : (JSON.parse(end.text) as Read);
}
