/** The Unix socket on which a page process listens for the front. */
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import type { Server } from 'node:http';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { OperatorError } from '#contract/command/failure.ts';

/** A page process's first message to the front. */
export interface Listening {
  socketPath: string;
}

/** Asks a page process for its own metrics. The front refuses this method from clients. */
export const metricsMethod = 'REPORT';

/** Four times what the front accepts, because it adds headers, and one of them repeats the address. */
export const headerBytesMax = 64 * 1024;

/** macOS allows a socket's path 103 bytes, of which we add 31. */
const folderBytesMax = 72;

/** A path in a new folder that only this user can enter, in the first of `places` that takes one. */
export function newSocketPath(places: string[] = [tmpdir(), '/tmp', '/dev/shm']): string {
  for (const place of places.filter((folder) => Buffer.byteLength(folder) <= folderBytesMax))
    try {
      return join(mkdtempSync(join(place, 'quorum-dojo-pages-')), 'socket');
    } catch {
      // It is missing, full or read-only.
    }
  throw new OperatorError('the site cannot write to a temporary folder; set TMPDIR to one with a short path.');
}

export const removeSocket = (path: string): void => rmSync(dirname(path), { recursive: true, force: true });

/** Opens a new socket, and tells the front that this process is ready. */
export async function listenForFront(server: Server): Promise<void> {
  const socketPath = newSocketPath();
  process.once('exit', () => removeSocket(socketPath));
  // A whole class may connect while one page renders.
  await once(server.listen({ path: socketPath, backlog: 4096 }), 'listening');
  // Sending fails if the front has just died, and then this process is about to stop.
  for (const message of [{ socketPath } satisfies Listening, 'ready']) process.send?.(message, () => {});
}
