/** Keeps the tail of a process's stderr. */
import type { Readable } from 'node:stream';

const unitsKept = 4_096;

/** Reads `stderr` to its end. The returned function gives the tail so far. */
export function keepLastWords(stderr: Readable): () => string {
  let tail = '';
  stderr.setEncoding('utf8').on('data', (text: string) => {
    tail = (tail + text).slice(-unitsKept);
  });
  return () => tail;
}
