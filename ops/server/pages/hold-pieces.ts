/** Next writes a page in many pieces. Each would cost a system call, and wake the front, which only gathers them. */
import type { ServerResponse } from 'node:http';

/** For the server's `highWaterMark`: past it, a writer waits until the pieces have left. Few answers are longer. */
export const heldBytesMax = 4 * 2 ** 20;

const holdMs = 100;

/** Sends the answer in one write when it ends. One that takes longer than `holdMs` streams from then on. */
export function holdPieces(response: ServerResponse): void {
  const { socket } = response.req;
  socket.cork();
  const release = setTimeout(() => socket.uncork(), holdMs);
  response.once('close', () => clearTimeout(release));
}
