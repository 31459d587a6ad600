/** Sends queued hints. The server records a hint once, even if it arrives twice. */
import type { Shelf } from '../start/left-behind.ts';
import { attemptsWithHints, dropHint, readHints } from './hint-queue.ts';

/**
 * Records a hint on the server. `kind` is `signed-out` if the session has ended. Rejects if the server is unreachable.
 */
export type NoteHint = (opened: {
  attempt: string;
  hint: number;
  version?: number | undefined;
  openedMsAgo: number;
}) => Promise<{ kind: string }>;

/**
 * Stops at the first hint that doesn't get through. A hint that the server has answered leaves the queue, even if
 * refused.
 */
export async function sendHints({ storage, account }: Shelf, wallNow: number, note: NoteHint): Promise<void> {
  for (const attempt of attemptsWithHints(storage, account))
    for (const { hint, version, openedAt } of readHints(storage, { account, attempt })) {
      const openedMsAgo = Math.max(0, Math.round(wallNow - openedAt));
      const answer = await note({ attempt, hint, version, openedMsAgo }).catch(() => null);
      if (answer === null || answer.kind === 'signed-out') return;
      dropHint(storage, { account, attempt }, hint);
    }
}
