/** Where this browser keeps copies of drafts: localStorage, with IndexedDB as its disk. Client only. */
import { durableStorage, type CopyDisk, type DurableStorage } from './durable-storage.ts';
import { livingTabs } from './living-tabs.ts';

const store = 'copies';

const done = <Value>(request: IDBRequest<Value>): Promise<Value> =>
  new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error ?? new Error('IndexedDB refused.'));
  });

function openDisk(): Promise<IDBDatabase> {
  const request = indexedDB.open('quorum-dojo', 1);
  request.onupgradeneeded = () => void request.result.createObjectStore(store);
  return done(request);
}

function indexedDisk(): CopyDisk {
  let opened: Promise<IDBDatabase> | null = null;
  const open = () => (opened ??= openDisk());
  return {
    async read() {
      const all = (await open()).transaction(store).objectStore(store);
      const [keys, texts] = await Promise.all([done(all.getAllKeys()), done<unknown[]>(all.getAll())]);
      return new Map(keys.map((key, index) => [String(key), String(texts[index])]));
    },
    async write(changes) {
      // Strict durability waits for the disk, not just for a cache that a power cut would empty.
      const transaction = (await open()).transaction(store, 'readwrite', { durability: 'strict' });
      const all = transaction.objectStore(store);
      for (const [key, text] of changes) {
        if (text === null) all.delete(key);
        else all.put(text, key);
      }
      await new Promise<void>((resolve, reject) => {
        transaction.oncomplete = () => resolve();
        transaction.onabort = () => reject(transaction.error ?? new Error('IndexedDB refused.'));
      });
    },
  };
}

let made: DurableStorage | null = null;

/** This page's single instance. */
export const copyStorage = (): DurableStorage => (made ??= durableStorage(localStorage, indexedDisk()));

/**
 * Longer than any disk should take. Finding a copy only at the next opening is better than an editor that waits for
 * ever.
 */
const restoreTimeoutMs = 3000;

/**
 * Restores the copies from disk if no editor is open, because the browser may have been killed. Resolves to the open
 * editors.
 */
export async function restoreCopies(): Promise<Set<string>> {
  const living = await livingTabs.list();
  if (living.size === 0)
    await Promise.race([copyStorage().restore(), new Promise((resolve) => setTimeout(resolve, restoreTimeoutMs))]);
  return living;
}
