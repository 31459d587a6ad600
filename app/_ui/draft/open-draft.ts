/** What an editor opens with: the server's work, or what this browser has more of. Reads the browser's copies and tidies them up. */
import { type Language } from '../../../contract/languages.ts';
import type { DraftSync, ServerDraft } from './draft-sync.ts';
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
import { type SavedWork } from './newest-known.ts';
import { copyFor } from './prose-language.ts';
import { contentIn, sourcesOf, type EditorWork } from './unsaved-languages.ts';

export interface OpenedDraft extends EditorWork {
  /** The language to show: that of the draft, or the one that was looked at last. */
  shown: Language | null;
  sync: DraftSync;
  /** Whether the editor shows what only this browser had. */
  recovered: boolean;
  /** The dead editor whose copy this one goes on from; null where it goes on from none. */
  heirOf: string | null;
}

export interface Opening extends SavedWork {
  storage: DraftStorage;
  owner: CopyOwner;
  /** The editor's own new name. */
  tab: string;
  /** Other editors that are open: what they have is theirs. */
  living: ReadonlySet<string>;
  /** The server has not said that this is the newest: a copy may go on from a later revision. */
  stale?: boolean;
  /** Monotonic, and the time of day; ms. */
  now: number;
  wallNow: number;
}

/** What the server has stays in this browser for so long, too: where somebody comes back to other work, the server may be slow. */
const keptMs = 24 * 3600_000;

export function openDraft(opening: Opening): OpenedDraft {
  const { storage, owner, tab, living, server, work, stale = false, now, wallNow } = opening;
  sweepCopies(storage, owner, wallNow - keptMs);
  const copies = readCopies(storage, owner)
    .filter((copy) => !living.has(copy.tab))
    .map((copy) => copyFor(work.language, copy));
  const recovered = recover(server, copies);
  const known = { revision: server?.revision ?? 0, savedAt: server?.savedAt ?? null };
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
        const sync = { kind: 'clean', known } as const;
        const shown = lookedAt(copies, known.revision, work.language) ?? work.language;
        return { ...work, sources, beside: [], shown, sync, recovered: false, heirOf: null };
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
  // Kept under the new name before the old one goes.
  const { language, sources, prose, beside, shown, sync } = opened;
  const own = {
    tab,
    base: sync.known.revision,
    unsaved: opened.recovered,
    changedAt: wallNow,
    unsavedMs,
    language,
    sources,
    prose,
    beside: [...beside],
    shown,
  };
  if (keepCopy(storage, owner, own))
    for (const copy of copies) if (isHeld(copy, opened, server)) dropCopy(storage, owner, copy.tab);
  return opened;
}

/**
 * The language that this browser showed last, of this very revision. The server holds every copy here, so one marked unsaved was saved as
 * its page closed. Before the first revision, a link that asks for another language than before wins.
 */
function lookedAt(copies: readonly LocalCopy[], revision: number, asked: Language | null): Language | null {
  const last = copies.find(({ base, unsaved }) => base === revision || unsaved);
  return revision === 0 && last?.language !== asked ? null : (last?.shown ?? null);
}

/** Whether nothing is lost with a copy: the editor or the server has all that it had. */
function isHeld(copy: LocalCopy, opened: OpenedDraft, server: ServerDraft | null): boolean {
  if (!copy.unsaved || copy.tab === opened.heirOf) return true;
  return isHeldBy(copy, contentIn(opened)) || isHeldBy(copy, server?.content ?? null);
}
