/** Reads a request's body, but only as much of it as is cheap. */
import type { IncomingMessage } from 'node:http';

export const hasBody = ({ headers }: IncomingMessage): boolean =>
  headers['transfer-encoding'] !== undefined || Number(headers['content-length']) > 0;

/** Each chunk costs time and memory, even if it holds one byte. This many allow 4 MiB, a packet at a time. */
const chunksMax = 4000;

/** Passes each chunk to `take`. Past `bytesMax`, it leaves the rest unread and the request paused. */
export function readUpTo(
  request: IncomingMessage,
  bytesMax: number,
  take: (chunk: Buffer) => void,
): Promise<'complete' | 'too-large' | 'gone'> {
  return new Promise((resolve) => {
    if (request.readableEnded) return resolve('complete');
    if (request.destroyed) return resolve('gone');
    let bytes = 0;
    let chunks = 0;
    const onData = (chunk: Buffer): void => {
      bytes += chunk.length;
      chunks += 1;
      if (bytes <= bytesMax && chunks <= chunksMax) return take(chunk);
      request.off('data', onData).pause();
      resolve('too-large');
    };
    request.once('end', () => resolve('complete')).once('close', () => resolve('gone'));
    request.on('data', onData).resume();
  });
}
