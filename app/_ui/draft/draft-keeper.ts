/**
 * Saves a draft in this browser at every change, and on the server after every pause. It connects the state machine in
 * draft-sync.ts to a clock, a network and a storage, all of which are passed in.
 */
import { slowestPaceMs } from '#contract/attempt/draft.ts';
import {
  isUnsaved,
  saveDueAt,
  syncDraft,
  unsavedFor,
  type DraftContent,
  type DraftEvent,
  type DraftSync,
  type Known,
  type ServerDraft,
} from './draft-sync.ts';
import { sameContent } from './local-copy.ts';
import type { SaveAnswer } from './save-draft.ts';

export interface KeeperPorts {
  /**
   * The tab names that count as this editor's: the one that only `send` uses, and that of a dead editor whose work this
   * one continues. A save that the dead editor sent as its page closed may still arrive.
   */
  tabs: readonly string[];
  /** The next text to save: first any left unsaved in another language, then the editor's current one. */
  read(): DraftContent;
  /** Reports that the server has this text. Returns whether another is still unsaved. */
  saved(content: DraftContent): boolean;
  /** `unsavedMs`: how long there have been unsaved changes. */
  send(content: DraftContent, base: number, unsavedMs: number): Promise<SaveAnswer>;
  /** Writes the editor's content to this browser's storage; false if the browser refuses. */
  keep(base: number, unsaved: boolean): boolean;
  /** Monotonic, in ms. */
  now(): number;
  /** Calls `work` after `ms`. The returned function cancels that. */
  after(ms: number, work: () => void): () => void;
}

export interface Kept {
  sync: DraftSync;
  /** Whether this browser accepted its copy. If not, a crash loses unsaved changes. */
  inBrowser: boolean;
}

export interface DraftKeeper {
  /** The same object until something changes. */
  current(): Kept;
  subscribe(listener: () => void): () => void;
  /** Call this whenever the result of `read` changes. */
  changed(): void;
  /** Saves without waiting for a pause. Resolves once everything is saved, or cannot be saved now. */
  flush(): Promise<DraftSync>;
  /** The server may be reachable again. */
  tryNow(): void;
  /** Settles a conflict: saves the editor's current content over the server's revision `base`. */
  settle(base: Known): void;
  /** A third version arrived while two were being compared. */
  diverged(theirs: ServerDraft): void;
  /** The editor has loaded a newer revision from the server. */
  followed(revision: number, savedAt: number): void;
  /** The server accepts no more saves. */
  end(): void;
  stop(): void;
}

const knownOf = ({ revision, savedAt }: Known): Known => ({ revision, savedAt });

export function createDraftKeeper(initial: DraftSync, ports: KeeperPorts): DraftKeeper {
  let kept: Kept = { sync: initial, inBrowser: true };
  const listeners = new Set<() => void>();
  let cancelTimer = () => {};
  let stopped = false;
  /** A busy server has asked for no automatic save before this. */
  let heldUntil = -Infinity;

  function dispatch(event: DraftEvent): void {
    const sync = syncDraft(kept.sync, event);
    if (sync === kept.sync || stopped) return;
    const inBrowser = ports.keep(sync.known.revision, isUnsaved(sync));
    kept = { sync, inBrowser };
    schedule();
    for (const listener of [...listeners]) listener();
  }

  function schedule(): void {
    cancelTimer();
    const dueAt = saveDueAt(kept.sync);
    cancelTimer =
      dueAt === null ? () => {} : ports.after(Math.max(0, Math.max(dueAt, heldUntil) - ports.now()), () => void save());
  }

  /** Returns whether the save succeeded and there is more to save. */
  async function save(): Promise<boolean> {
    if (kept.sync.kind !== 'dirty' && kept.sync.kind !== 'offline') return false;
    const sentAt = ports.now();
    // The wait that the server asked for was not spent typing, and must not make a paste look typed.
    const heldMs = Math.max(0, Math.min(sentAt, heldUntil) - saveDueAt(kept.sync)!);
    heldUntil = -Infinity;
    dispatch({ kind: 'sent', at: sentAt });
    const sent = ports.read();
    const answer = await ports.send(sent, kept.sync.known.revision, unsavedFor(kept.sync, sentAt - heldMs));
    if (answer.kind === 'saved') {
      const more = ports.saved(sent);
      // From the sending, so that a slow answer cannot push the wait into an attempt's last minute.
      if (!more) heldUntil = sentAt + Math.min(answer.nextSaveMs ?? 0, slowestPaceMs);
      dispatch({ ...answer, more, at: ports.now() });
      return more;
    }
    if (answer.kind === 'failed') dispatch({ ...answer, at: ports.now() });
    else dispatch(answer);
    if (answer.kind === 'diverged') settleOwn(answer.theirs);
    return false;
  }

  /** Settles a conflict that only looks like one. */
  function settleOwn(theirs: ServerDraft): void {
    // The answer to one of our own saves was lost. The server has our earlier text, so continue from it.
    if (ports.tabs.includes(theirs.tab))
      return dispatch({ kind: 'settled', base: knownOf(theirs), saved: false, at: ports.now() });
    // Two tabs with the same text have no conflict.
    const own = ports.read();
    if (sameContent(own, theirs.content))
      dispatch({ kind: 'settled', base: knownOf(theirs), saved: !ports.saved(own), at: ports.now() });
  }

  /** Resolves at the next change of state. */
  const next = () =>
    new Promise<void>((resolve) => {
      const listener = () => {
        listeners.delete(listener);
        resolve();
      };
      listeners.add(listener);
    });

  schedule();
  return {
    current: () => kept,
    subscribe(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    changed: () => dispatch({ kind: 'changed', at: ports.now() }),
    async flush() {
      while (kept.sync.kind === 'saving') await next();
      while (await save());
      return kept.sync;
    },
    tryNow: () => dispatch({ kind: 'try-now', at: ports.now() }),
    settle: (base) => dispatch({ kind: 'settled', base: knownOf(base), saved: false, at: ports.now() }),
    diverged: (theirs) => dispatch({ kind: 'diverged', theirs }),
    followed: (revision, savedAt) => dispatch({ kind: 'followed', revision, savedAt }),
    end: () => dispatch({ kind: 'ended' }),
    stop() {
      stopped = true;
      cancelTimer();
      listeners.clear();
    },
  };
}
