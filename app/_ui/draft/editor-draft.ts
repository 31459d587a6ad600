/**
 * The draft of one open editor. Saves it in this browser and on the server, and follows what other editors save. Client
 * only.
 */
import type { Language } from '#contract/language/languages.ts';
import type { Work } from '#contract/attempt/newest-draft.ts';
import type { Newest } from './ask-newest.ts';
import { copyStorage } from './copy-storage.ts';
import { createDraftKeeper, type DraftKeeper } from './draft-keeper.ts';
import { isUnsaved, unsavedFor, type DraftContent, type DraftSync } from './draft-sync.ts';
import { createFollower, type Follower } from './follower.ts';
import { canTellWhoLives, live } from './living-tabs.ts';
import { keepCopy, type CopyOwner } from './local-copy.ts';
import { draftAddress, saveDraft } from './save-draft.ts';
import { afterSave, nextUnsaved, type EditorWork } from './unsaved-languages.ts';

export interface EditorDraft {
  tab: string;
  keeper: DraftKeeper;
  follower: Follower;
  /** Writes this browser's copy even though the text has not changed. */
  keep(): void;
  /** Call this when the editor goes away. */
  close(): void;
}

interface EditorDraftSettings {
  owner: CopyOwner;
  tab: string;
  /** The dead editor whose copy this one continues. */
  heirOf: string | null;
  sync: DraftSync;
  /** Always holds everything that the user has written. */
  writing: { current: EditorWork };
  /** The language that the editor shows. */
  shown: { current: Language | null };
  /** Loads a text that was saved elsewhere into the editor. */
  take(theirs: DraftContent, beside: Work['sources']): void;
  /** Asks the server for the newest draft, and gives up after `patienceMs`. */
  ask(patienceMs: number): Promise<Newest>;
}

/** An answer that takes longer than this is not coming. */
const patienceMs = 10_000;

export function after(ms: number, work: () => void): () => void {
  const timer = setTimeout(work, ms);
  return () => clearTimeout(timer);
}

export function startEditorDraft(settings: EditorDraftSettings): EditorDraft {
  const { owner, tab, heirOf, writing, shown, take, ask } = settings;
  const address = draftAddress(owner);
  const die = live(tab);
  const keep = (base: number, unsaved: boolean): boolean =>
    keepCopy(copyStorage(), owner, {
      tab,
      base,
      // Another language may still hold a text that is too large to save, long after the draft is saved.
      unsaved: unsaved || writing.current.beside.length > 0,
      changedAt: Date.now(),
      unsavedMs: unsavedFor(keeper.current().sync, performance.now()),
      ...writing.current,
      beside: [...writing.current.beside],
      shown: shown.current,
    });
  const keeper = createDraftKeeper(settings.sync, {
    read: () => nextUnsaved(writing.current),
    saved(sent) {
      writing.current = afterSave(writing.current, sent);
      return sent.language !== writing.current.language;
    },
    // If the browser cannot tell which editors are alive, the copy may belong to a living one, whose saves are not
    // ours.
    tabs: heirOf !== null && canTellWhoLives() ? [tab, heirOf] : [tab],
    send: (content, base, unsavedMs) => saveDraft(address, { tab, base, content, unsavedMs }),
    keep,
    now: () => performance.now(),
    after,
  });
  const follower = createFollower({
    isBehind(revision) {
      const { sync } = keeper.current();
      return (sync.kind === 'clean' || sync.kind === 'saved') && revision > sync.known.revision;
    },
    ask: () => ask(patienceMs),
    take({ draft, work }) {
      take(draft.content, work.sources);
      keeper.followed(draft.revision, draft.savedAt);
    },
    end: keeper.end,
    after,
  });
  return {
    tab,
    keeper,
    follower,
    keep() {
      const { sync } = keeper.current();
      keep(sync.known.revision, isUnsaved(sync));
    },
    close() {
      keeper.stop();
      follower.stop();
      die();
    },
  };
}
