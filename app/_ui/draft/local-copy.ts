/**
 * This browser's copy of a draft, written at every change so that a crash loses nothing. Each tab has its own copy, so
 * tabs never overwrite each other. The storage is passed in; if it refuses (private mode, quota), these functions
 * report that instead of throwing.
 */
import { z } from 'zod';
import { standaloneName, proseSchema, sameProse, type StandaloneText } from '#contract/attempt/draft.ts';
import { languageSchema, type Language } from '#contract/language/languages.ts';
import type { DraftContent, ServerDraft } from './draft-sync.ts';
import { contentIn } from './unsaved-languages.ts';

const copySchema = z.object({
  /** The name of the editor that wrote it. */
  tab: z.string(),
  /** The revision that it started from. */
  base: z.number().int().nonnegative(),
  /** Whether it held text that the server lacked when it was written. */
  unsaved: z.boolean(),
  /** By this browser's clock, and never compared with another clock. */
  changedAt: z.number(),
  /** How long there had been unsaved changes at that time. */
  unsavedMs: z.number().nonnegative().optional(),
  /** Null for prose, except in copies from earlier versions: see prose-language.ts. */
  language: languageSchema.nullable(),
  /** The text in every language that was written in. Only the one in `language` is the draft. */
  sources: z.partialRecord(languageSchema, z.string()),
  prose: proseSchema.nullable(),
  /** Other languages whose text the server also lacked, because the learner switched away before it was saved. */
  beside: z.array(languageSchema).default([]),
  /** The language that the editor showed. */
  shown: languageSchema.nullish(),
});
export type LocalCopy = z.infer<typeof copySchema>;

export type DraftStorage = Pick<Storage, 'getItem' | 'setItem' | 'removeItem' | 'key' | 'length'>;

/**
 * The attempt or standalone text that a copy belongs to. `account` is an id, so that two people who share a browser never
 * see each other's copies.
 */
export type CopyOwner = { account: string } & ({ attempt: string } | { standalone: StandaloneText });

const rootOf = (owner: CopyOwner): string => ('attempt' in owner ? 'quorum-dojo/draft/' : 'quorum-dojo/leisure/');
const prefixOf = (owner: CopyOwner): string =>
  `${rootOf(owner)}${owner.account}/${'attempt' in owner ? owner.attempt : standaloneName(owner.standalone)}/`;

/**
 * Replaces this tab's copy. If the browser refuses, frees space by deleting saved copies of other work and retries;
 * false if that fails too.
 */
export function keepCopy(storage: DraftStorage, owner: CopyOwner, copy: LocalCopy): boolean {
  const keep = () => tryTo(() => (storage.setItem(prefixOf(owner) + copy.tab, JSON.stringify(copy)), true)) ?? false;
  return keep() || (sweepCopies(storage, owner), keep());
}

export function dropCopy(storage: DraftStorage, owner: CopyOwner, tab: string): void {
  tryTo(() => storage.removeItem(prefixOf(owner) + tab));
}

/** Every tab's copy of this work, newest first. Skips entries that do not parse. */
export function readCopies(storage: DraftStorage, owner: CopyOwner): LocalCopy[] {
  return keysOf(storage)
    .filter((key) => key.startsWith(prefixOf(owner)))
    .map((key) => parseCopy(storage, key))
    .filter((copy) => copy !== null)
    .sort((a, b) => b.changedAt - a.changedAt);
}

/**
 * Deletes saved copies of other work of the same kind that were written before `before`, by this browser's clock.
 * Unsaved copies stay, however old, because only this browser has them.
 */
export function sweepCopies(storage: DraftStorage, owner: CopyOwner, before = Infinity): void {
  for (const key of keysOf(storage)) {
    if (!key.startsWith(rootOf(owner)) || key.startsWith(prefixOf(owner))) continue;
    const copy = parseCopy(storage, key);
    if (copy !== null && !copy.unsaved && copy.changedAt < before) tryTo(() => storage.removeItem(key));
  }
}

/** A view of the storage that lists only this work's copies, so that nothing finds or sweeps any other. */
export const onlyCopiesOf = (storage: DraftStorage, owner: CopyOwner): DraftStorage => ({
  get length() {
    return storage.length;
  },
  key(index) {
    const key = storage.key(index);
    return key?.startsWith(prefixOf(owner)) ? key : null;
  },
  getItem: (key) => storage.getItem(key),
  setItem: (key, text) => storage.setItem(key, text),
  removeItem: (key) => storage.removeItem(key),
});

/**
 * The revision that another tab of this browser has just saved, according to a storage event; null if the event reports
 * none.
 */
export function savedElsewhere(
  owner: CopyOwner,
  { key, storageArea }: Pick<StorageEvent, 'key' | 'storageArea'>,
): { revision: number; tab: string } | null {
  if (!key?.startsWith(prefixOf(owner)) || storageArea === null) return null;
  const copy = parseCopy(storageArea, key);
  return copy === null || copy.unsaved ? null : { revision: copy.base, tab: copy.tab };
}

const keysOf = (storage: DraftStorage): string[] =>
  tryTo(() => Array.from({ length: storage.length }, (_, index) => storage.key(index)).filter((key) => key !== null)) ??
  [];

function parseCopy(storage: DraftStorage, key: string): LocalCopy | null {
  const text = tryTo(() => storage.getItem(key)) ?? null;
  if (text === null) return null;
  return copySchema.safeParse(tryTo(() => JSON.parse(text) as unknown)).data ?? null;
}

function tryTo<Value>(read: () => Value): Value | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

/** Every text in a copy that the server lacked: the draft's own, and those left unsaved in other languages. */
export const unsavedTexts = (copy: LocalCopy): DraftContent[] =>
  [copy.language, ...copy.beside].map((language) => contentIn(copy, language));

/** Whether `work` holds everything in the copy, so that deleting the copy loses nothing. */
export const isHeldBy = (copy: LocalCopy, work: DraftContent | null): boolean =>
  work !== null && copy.beside.length === 0 && sameContent(contentIn(copy), work);

/** Whether two drafts hold the same work. */
export const sameContent = (a: DraftContent, b: DraftContent): boolean =>
  a.language === b.language && a.source === b.source && sameProse(a.prose, b.prose);

export type Recovered =
  /** Continue from the server's draft, or from nothing. */
  | { kind: 'server' }
  /** This browser is ahead of the server, so show its copy and save it. `copy` may be a dead tab's. */
  | { kind: 'copy'; copy: LocalCopy }
  /** Both have changed since they last agreed. */
  | { kind: 'both'; copy: LocalCopy; theirs: ServerDraft };

/**
 * Picks what an opening page shows: the newest among the server's draft and the copies of this browser's dead tabs.
 * `copies` must be newest first.
 */
export function recover(server: ServerDraft | null, copies: readonly LocalCopy[]): Recovered {
  const copy = copies.find((one) => one.unsaved && !isHeldBy(one, server?.content ?? null));
  if (!copy) return { kind: 'server' };
  // A save whose answer was lost: the server's revision is the same tab's earlier work.
  const follows = server === null || copy.base >= server.revision || copy.tab === server.tab;
  return follows ? { kind: 'copy', copy } : { kind: 'both', copy, theirs: server };
}

/** The text in each language, taken from the newest copy that has one. */
export function otherSources(copies: readonly LocalCopy[]): Partial<Record<Language, string>> {
  return Object.assign({}, ...copies.toReversed().map(({ sources }) => sources)) as Partial<Record<Language, string>>;
}
