/**
 * A storage for copies that survives a browser crash. A write to localStorage outlives the page at once, but the
 * browser decides when it reaches the disk: Chromium flushes as rarely as once a minute, and loses the write if it is
 * killed first. So each copy also goes to `disk`, and newer copies are restored from there. All reads still use the
 * storage, because it is synchronous and shared by all tabs.
 */
import { z } from 'zod';
import type { DraftStorage } from './local-copy.ts';

export interface CopyDisk {
  read(): Promise<ReadonlyMap<string, string>>;
  /** A null value deletes its key. Resolves once the changes are written. */
  write(changes: ReadonlyMap<string, string | null>): Promise<void>;
}

export interface DurableStorage extends DraftStorage {
  /**
   * Restores, once, any copies that the storage has lost. Call it only while no other page can be writing, because the
   * storage would then be newer than the disk.
   */
  restore(): Promise<void>;
}

/**
 * A page may close before the disk has dropped a removed copy, which would then come back. Until the disk confirms,
 * this key in the storage holds the removed copy's date.
 */
const tombstoneOf = (key: string): string => `removed/${key}`;

export function durableStorage(storage: DraftStorage, disk: CopyDisk): DurableStorage {
  let pending = new Map<string, string | null>();
  let writing = false;
  let restoring: Promise<void> | null = null;

  /**
   * Writes one batch at a time, with only the last value of each key that changed meanwhile. If the disk refuses, the
   * storage works as it would without one.
   */
  async function write(): Promise<void> {
    if (writing) return;
    writing = true;
    while (pending.size > 0) {
      const changes = pending;
      pending = new Map();
      await flush(changes).catch(() => undefined);
    }
    writing = false;
  }

  async function flush(changes: ReadonlyMap<string, string | null>): Promise<void> {
    try {
      await disk.write(changes);
    } finally {
      for (const key of changes.keys()) if (!pending.has(key)) storage.removeItem(tombstoneOf(key));
    }
  }

  function note(key: string, text: string | null): void {
    pending.set(key, text);
    void write();
  }

  async function bringBack(): Promise<void> {
    const kept = await disk.read().catch(() => new Map<string, string>());
    for (const [key, text] of kept) {
      if (pending.has(key) || changedAt(text) <= changedAt(storage.getItem(key))) continue;
      if (changedAt(text) <= changedAt(storage.getItem(tombstoneOf(key)))) note(key, null);
      else setIfRoom(key, text);
    }
  }

  function setIfRoom(key: string, text: string): void {
    try {
      storage.setItem(key, text);
    } catch {
      // The storage is full. The disk keeps its copy.
    }
  }

  return {
    get length() {
      return storage.length;
    },
    key: (index) => storage.key(index),
    getItem: (key) => storage.getItem(key),
    setItem(key, text) {
      note(key, text);
      storage.setItem(key, text);
    },
    removeItem(key) {
      const removedAt = changedAt(storage.getItem(key));
      note(key, null);
      storage.removeItem(key);
      if (removedAt > -Infinity) setIfRoom(tombstoneOf(key), JSON.stringify({ changedAt: removedAt }));
    },
    restore: () => (restoring ??= bringBack()),
  };
}

const datedSchema = z.object({ changedAt: z.number() });

/** When a copy was written. A missing copy sorts before all others. */
function changedAt(text: string | null): number {
  if (text === null) return -Infinity;
  try {
    return datedSchema.safeParse(JSON.parse(text)).data?.changedAt ?? -Infinity;
  } catch {
    return -Infinity;
  }
}
