/** Keeps opened hints in this browser until the server has recorded them. The caller passes in the storage. */
import { z } from 'zod';
import type { DraftStorage } from '#ui/draft/local-copy.ts';

const openedSchema = z.object({
  /** 1, 2, 3… */
  hint: z.number().int().positive(),
  /** Of an own kata: the version that gave the hint this number. */
  version: z.number().int().positive().optional(),
  /** By this browser's clock, and only ever compared with that clock. */
  openedAt: z.number(),
});
export type OpenedHint = z.infer<typeof openedSchema>;

/** The account and attempt that the hints belong to. */
export interface HintOwner {
  account: string;
  attempt: string;
}

const root = 'quorum-dojo/hints/';
const keyOf = ({ account, attempt }: HintOwner): string => `${root}${account}/${attempt}`;

/** An attempt's queued hints, in the order they were opened. */
export function readHints(storage: DraftStorage, owner: HintOwner): OpenedHint[] {
  try {
    return z.array(openedSchema).safeParse(JSON.parse(storage.getItem(keyOf(owner)) ?? '[]')).data ?? [];
  } catch {
    return [];
  }
}

/** Only the first opening counts. Returns false if the browser refuses to store it. */
export function queueHint(storage: DraftStorage, owner: HintOwner, opened: OpenedHint): boolean {
  const waiting = readHints(storage, owner);
  return waiting.some(({ hint }) => hint === opened.hint) || write(storage, owner, [...waiting, opened]);
}

export function dropHint(storage: DraftStorage, owner: HintOwner, hint: number): void {
  write(
    storage,
    owner,
    readHints(storage, owner).filter((one) => one.hint !== hint),
  );
}

/** The account's attempts that have queued hints, including ended ones. */
export function attemptsWithHints(storage: DraftStorage, account: string): string[] {
  try {
    const keys = Array.from({ length: storage.length }, (_, index) => storage.key(index) ?? '');
    const prefix = keyOf({ account, attempt: '' });
    return keys.filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length));
  } catch {
    return [];
  }
}

function write(storage: DraftStorage, owner: HintOwner, hints: readonly OpenedHint[]): boolean {
  try {
    if (hints.length === 0) storage.removeItem(keyOf(owner));
    else storage.setItem(keyOf(owner), JSON.stringify(hints));
    return true;
  } catch {
    return false;
  }
}
