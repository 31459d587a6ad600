/**
 * Keeps an editor without changes of its own at the newest revision. When it hears of one, it asks for the text, and
 * retries until the server answers. It leaves an editor with changes alone: that editor's next save will find the
 * conflict.
 */
import type { Newest } from './ask-newest.ts';

export interface FollowerPorts {
  /** Whether the editor has no unsaved changes and is older than this revision. */
  isBehind(revision: number): boolean;
  ask(): Promise<Newest>;
  take(newest: Extract<Newest, { kind: 'known' }>): void;
  /** The text was submitted, and accepts no more saves. */
  end(): void;
}

export interface Follower {
  /**
   * Reports that this revision exists; Infinity means that any might. Resolves once the request has succeeded or
   * failed.
   */
  follow(revision: number): Promise<void>;
  /** The server may be reachable again. */
  tryNow(): void;
  stop(): void;
}

const retryMs = 5000;

export function createFollower({ isBehind, ask, take, end }: FollowerPorts): Follower {
  /** The highest revision that was reported but not yet requested. */
  let told: number | null = null;
  let asking: Promise<void> | null = null;
  let stopped = false;
  let retry: ReturnType<typeof setTimeout> | undefined;

  async function catchUp(): Promise<void> {
    while (told !== null && !stopped) {
      clearTimeout(retry);
      const wanted = told;
      told = null;
      if (!isBehind(wanted)) continue;
      const newest = await ask();
      if (stopped) return;
      if (newest.kind === 'unanswered') {
        told = Math.max(wanted, told ?? 0);
        retry = setTimeout(tryNow, retryMs);
        return;
      }
      if (newest.kind === 'ended') return end();
      // If the user began typing meanwhile, keep their text.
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
      clearTimeout(retry);
    },
  };
}
