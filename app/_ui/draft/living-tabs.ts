/**
 * Tracks the editors that are open in this browser. Each holds a lock under its name while it lives, and a crash
 * releases the lock. Plain HTTP has no locks, so a second tab there may be offered a live tab's unsaved text.
 */

const root = 'quorum-dojo/editor/';

/** A random version 4 UUID. Works outside secure contexts too, which lack `randomUUID`. */
export function newTabName(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  bytes[6] = (bytes[6]! & 0x0f) | 0x40;
  bytes[8] = (bytes[8]! & 0x3f) | 0x80;
  const digits = Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
  return digits.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5');
}

/** Browsers offer locks only in secure contexts. */
const locks = (): LockManager | undefined => (navigator as { locks?: LockManager }).locks;

export const livingTabs = {
  canTell: (): boolean => locks() !== undefined,
  /** Marks this editor as alive until the returned function is called or the page closes. */
  join(tab: string): () => void {
    let end = () => {};
    const ended = new Promise<void>((resolve) => (end = resolve));
    locks()
      ?.request(root + tab, () => ended)
      .catch(() => undefined);
    return end;
  },
  /** Empty if the browser cannot tell, so that a dead editor's copy is never skipped. */
  async list(): Promise<Set<string>> {
    const all = await locks()
      ?.query()
      .catch(() => null);
    return new Set(all?.held?.flatMap(({ name }) => (name?.startsWith(root) ? [name.slice(root.length)] : [])));
  },
};

export type LivingTabs = typeof livingTabs;
