/**
 * Picks what an editor opens with: the server's work, or this browser's copy if that is ahead. Also deletes copies that
 * are no longer needed.
 */
import type { Language } from '#contract/language/languages.ts';
import { dayMs } from '#contract/time-units.ts';
import { cleanAt, knownOf, type DraftSync, type ServerDraft } from './draft-sync.ts';
import {
  dropCopy,
  isHeldBy,
  keepCopy,
  otherSources,
  readCopies,
  recover,
  sweepCopies,
  type CopyOwner,
  type DraftStorage,
  type LocalCopy,
} from './local-copy.ts';
import type { SavedWork } from './newest-known.ts';
import { copyFor } from './prose-language.ts';
import { contentIn, sourcesOf, type EditorWork } from './unsaved-languages.ts';

export interface OpenedDraft extends EditorWork {
  /** The language to show: the draft's, or the one that was viewed last. */
  shown: Language | null;
  sync: DraftSync;
  /** Whether the editor shows text that only this browser had. */
  recovered: boolean;
  /** The dead editor whose copy this one continues, if any. */
  heirOf: string | null;
}

export interface Opening extends SavedWork {
  storage: DraftStorage;
  owner: CopyOwner;
  /** The editor's own new name. */
  tab: string;
  /** The other open editors, whose copies must be left alone. */
  living: ReadonlySet<string>;
  /** The server has not confirmed that `server` is the newest, so a copy may continue from a later revision. */
  stale?: boolean;
  /** `now` is monotonic and `wallNow` is the time of day, both in ms. */
  now: number;
  wallNow: number;
}

/**
 * How long this browser keeps copies that the server also has. They help if the learner returns to other work while the
 * server is slow.
 */
const keptMs = dayMs;

export function openDraft(opening: Opening): OpenedDraft {
  const { storage, owner, tab, living, server, work, stale = false, now, wallNow } = opening;
  sweepCopies(storage, owner, wallNow - keptMs);
  const copies = readCopies(storage, owner)
    .filter((copy) => !living.has(copy.tab))
    .map((copy) => copyFor(work.language, copy));
  const recovered = recover(server, copies);
  const known = knownOf(server);
  const unsavedMs = recovered.kind === 'server' ? 0 : (recovered.copy.unsavedMs ?? 0);
  const unsaved = { firstAt: now - unsavedMs, lastAt: now };
  const adopt = ({ language, sources, prose, beside, shown = language }: LocalCopy) => ({
    language,
    beside,
    shown,
    sources: { ...work.sources, ...sources },
    prose: prose ?? work.prose,
  });
  const opened = ((): OpenedDraft => {
    switch (recovered.kind) {
      case 'server': {
        const beside = otherSources(copies.filter(({ base }) => base >= known.revision));
        const sources = { ...work.sources, ...beside, ...sourcesOf(contentIn(work)) };
        const shown = lookedAt(copies, known.revision, work.language) ?? work.language;
        return { ...work, sources, beside: [], shown, sync: cleanAt(server), recovered: false, heirOf: null };
      }
      case 'copy': {
        const { base, tab: heirOf } = recovered.copy;
        const from = stale && base > known.revision ? { revision: base, savedAt: null } : known;
        return { ...adopt(recovered.copy), sync: { kind: 'dirty', known: from, unsaved }, recovered: true, heirOf };
      }
      case 'both': {
        const base = { revision: recovered.copy.base, savedAt: null };
        const sync = { kind: 'diverged', known: base, unsaved, theirs: recovered.theirs } as const;
        return { ...adopt(recovered.copy), sync, recovered: true, heirOf: recovered.copy.tab };
      }
    }
  })();
  // Write the copy under the new name before deleting the old one.
  const { language, sources, prose, beside, shown, sync } = opened;
  const own = { tab, base: sync.known.revision, unsaved: opened.recovered, changedAt: wallNow, unsavedMs };
  if (keepCopy(storage, owner, { ...own, language, sources, prose, beside, shown }))
    for (const copy of copies) if (isHeld(copy, opened, server)) dropCopy(storage, owner, copy.tab);
  return opened;
}

/**
 * The language that this browser last showed for this revision. The server holds every copy here, so one marked unsaved
 * was saved as its page closed. Before the first revision, a link that asks for a different language wins.
 */
function lookedAt(copies: readonly LocalCopy[], revision: number, asked: Language | null): Language | null {
  const last = copies.find(({ base, unsaved }) => base === revision || unsaved);
  return revision === 0 && last?.language !== asked ? null : (last?.shown ?? null);
}

/** Whether the editor or the server has everything in the copy, so that deleting it loses nothing. */
function isHeld(copy: LocalCopy, opened: OpenedDraft, server: ServerDraft | null): boolean {
  if (!copy.unsaved || copy.tab === opened.heirOf) return true;
  return isHeldBy(copy, contentIn(opened)) || isHeldBy(copy, server?.content ?? null);
}
