/**
 * Brings an editor without changes of its own to the newest revision: told of one, it asks for the text, and again until the server
 * answers. An editor that has changes is left alone: its next save finds out what else there is.
 */
import type { Newest } from './ask-newest.ts';

export interface FollowerPorts {
  /** Whether the editor has nothing to lose, and less than this revision. */
  isBehind(revision: number): boolean;
  ask(): Promise<Newest>;
  take(newest: Extract<Newest, { kind: 'known' }>): void;
  /** It was handed in or sent: nothing more is taken of it. */
  end(): void;
  /** Calls back after so many ms, unless the returned function is called before. */
  after(ms: number, work: () => void): () => void;
}

export interface Follower {
  /** There is this revision; Infinity: there may be any. Resolves once the server has answered, or has not. */
  follow(revision: number): Promise<void>;
  /** The way to the server may be free again. */
  tryNow(): void;
  stop(): void;
}

const retryMs = 5000;

export function createFollower({ isBehind, ask, take, end, after }: FollowerPorts): Follower {
  /** The highest revision that was told of and not asked for yet. */
  let told: number | null = null;
  let asking: Promise<void> | null = null;
  let stopped = false;
  let cancel = () => {};

  async function catchUp(): Promise<void> {
    while (told !== null && !stopped) {
      cancel();
      const wanted = told;
      told = null;
      if (!isBehind(wanted)) continue;
      const newest = await ask();
      if (stopped) return;
      if (newest.kind === 'unanswered') {
        told = Math.max(wanted, told ?? 0);
        cancel = after(retryMs, tryNow);
        return;
      }
      if (newest.kind === 'ended') return end();
      // Whoever began to type meanwhile keeps what they typed.
      if (newest.kind === 'known' && isBehind(newest.draft.revision)) take(newest);
    }
  }
  const tryOnce = (): Promise<void> => (asking ??= catchUp().finally(() => (asking = null)));
  const tryNow = () => void tryOnce();

  return {
    follow(revision) {
      told = Math.max(revision, told ?? 0);
      return tryOnce();
    },
    tryNow,
    stop() {
      stopped = true;
      cancel();
    },
  };
}
