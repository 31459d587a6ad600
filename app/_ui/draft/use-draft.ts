'use client';
/**
 * Connects the draft of an attempt or leisure text to this browser and the server. Opens it once the editor exists, and
 * saves it from then on.
 */
import { useCallback, useEffect, useLayoutEffect, useRef, useState, useSyncExternalStore } from 'react';
import { flushSync } from 'react-dom';
import type { Prose } from '#contract/attempt/draft.ts';
import type { AttemptNews } from '#contract/attempt/attempt-events.ts';
import type { Language } from '#contract/language/languages.ts';
import type { Work } from '#contract/attempt/newest-draft.ts';
import { askBeforeOpening, askNewest, type Newest } from './ask-newest.ts';
import { copyStorage, livingAfterRestore } from './copy-storage.ts';
import type { Kept } from './draft-keeper.ts';
import { isUnsaved, syncDraft, unsavedFor, type DraftContent, type Known, type ServerDraft } from './draft-sync.ts';
import { after, startEditorDraft, type EditorDraft } from './editor-draft.ts';
import { livingTabs, newTabName } from './living-tabs.ts';
import { dropCopy, readCopies, type CopyOwner } from './local-copy.ts';
import { newestHere, savedNow, type SavedWork } from './newest-known.ts';
import { openDraft, type OpenedDraft } from './open-draft.ts';
import { draftAddress, saveDraft } from './save-draft.ts';
import { contentIn, sourcesOf, unsavedIn, writeIn, type EditorWork } from './unsaved-languages.ts';
import { watchPage } from './watch-page.ts';

/** `server` and `work` are those that the page was rendered with. The server may have newer ones by now. */
export interface DraftSettings extends SavedWork {
  owner: CopyOwner;
  /** Loads another editor's draft into this one. `beside` holds newer text in other languages. */
  show(content: DraftContent, beside: Work['sources']): void;
  /**
   * Receives the attempt's state with the newest draft. If the server answers in time, that is before the learner can
   * type.
   */
  onAttempt?(news: AttemptNews): void;
}

/** An editor waits this long for the newest draft, then opens this browser's own copy. */
const openingMs = 2000;
const cleanAt = (server: ServerDraft | null): Kept => ({
  sync: { kind: 'clean', known: { revision: server?.revision ?? 0, savedAt: server?.savedAt ?? null } },
  inBrowser: true,
});

export function useDraft(settings: DraftSettings) {
  const { owner, server, work } = settings;
  const address = draftAddress(owner);
  const [opened, setOpened] = useState<EditorDraft | null>(null);
  const [unopened, setUnopened] = useState(() => cleanAt(server));
  /** True while a page restored by the browser checks for a newer draft. */
  const [checking, setChecking] = useState(false);
  /** The text in every language. `language` is the one last written in. */
  const content = useRef<EditorWork>({ ...work, beside: [] });
  /** The language that the editor shows. */
  const shown = useRef(work.language);
  /** The newest revision reported before the editor existed; 0 if none. */
  const toldEarly = useRef(0);
  const { show, onAttempt } = settings;
  const latest = useRef({ show, onAttempt });
  useEffect(() => {
    latest.current = { show, onAttempt };
  });
  const isHere = useRef(false);
  useLayoutEffect(() => {
    isHere.current = true;
    return () => void (isHere.current = false);
  }, []);
  const read = (): DraftContent => contentIn(content.current);

  /** Loads a text that was saved elsewhere, and makes it the editor's own content. */
  const take = useCallback((theirs: DraftContent, beside: Work['sources'] = {}) => {
    const { sources, prose } = content.current;
    const { language } = theirs;
    content.current = {
      beside: content.current.beside,
      language,
      sources: { ...sources, ...beside, ...sourcesOf(theirs) },
      prose: theirs.prose ?? prose,
    };
    shown.current = language;
    latest.current.show(theirs, beside);
  }, []);

  const ask = async (patienceMs: number): Promise<Newest> => {
    const newest = await askNewest(address, content.current.language, patienceMs);
    if (isHere.current && 'attempt' in newest && newest.attempt) latest.current.onAttempt?.(newest.attempt);
    return newest;
  };

  /** Call this once the editor exists. Resolves to null, having touched nothing, if the page has gone meanwhile. */
  const open = async (): Promise<OpenedDraft | null> => {
    const storage = copyStorage();
    const page = { server, work };
    // The editor is still read-only, but should show nothing older than this browser last saw.
    const here = newestHere(page, readCopies(storage, owner));
    if (here !== page) {
      setUnopened(cleanAt(here.server));
      latest.current.show(contentIn(here.work), here.work.sources);
    }
    const { newest, living } = await askBeforeOpening(ask(openingMs), livingAfterRestore(), livingTabs);
    if (!isHere.current) return null;
    if (newest.kind === 'unanswered') toldEarly.current = Infinity;

    const tab = newTabName();
    const [now, wallNow] = [performance.now(), Date.now()];
    const saved = savedNow(newest, page, readCopies(storage, owner));
    const found = openDraft({ storage, owner, tab, living, ...saved, now, wallNow });
    const { language, sources, prose, beside, heirOf } = found;
    content.current = { language, sources, prose, beside };
    shown.current = found.shown;
    const sync = newest.kind === 'ended' ? syncDraft(found.sync, newest) : found.sync;
    setOpened(startEditorDraft({ owner, tab, heirOf, sync, writing: content, shown, take, ask }));
    return found;
  };

  useEffect(() => {
    if (!opened) return;
    if (toldEarly.current > 0) void opened.follower.follow(toldEarly.current);
    // The browser restored the page as it was left. Lock the editor until it has what was saved since.
    const onRestored = () => {
      flushSync(() => setChecking(true));
      const waited = new Promise<void>((resolve) => void after(openingMs, resolve));
      void Promise.race([opened.follower.follow(Infinity), waited]).then(() => setChecking(false));
    };
    const unwatch = watchPage(opened, onRestored);
    return () => {
      unwatch();
      void opened.keeper.flush();
      opened.close();
    };
  }, [opened]);

  const kept = useSyncExternalStore(
    opened?.keeper.subscribe ?? never,
    opened?.keeper.current ?? (() => unopened),
    () => unopened,
  );

  /** The user has edited the text. */
  const changed = useCallback(
    (change: { language: Language; source: string } | { prose: Prose }) => {
      const unsaved = opened !== null && isUnsaved(opened.keeper.current().sync);
      if ('language' in change) shown.current = change.language;
      content.current =
        'prose' in change ? { ...content.current, prose: change.prose } : writeIn(content.current, change, unsaved);
      opened?.keeper.changed();
    },
    [opened],
  );

  /** The editor shows another language, but no text has changed. */
  const look = (language: Language): void => {
    shown.current = language;
    opened?.keep();
  };

  /**
   * Follows another editor's save, and fetches its text only if this editor has no changes of its own. Pass `newest` to
   * check without having heard of a save.
   */
  const follow = useCallback(
    async (news: Pick<NonNullable<AttemptNews['draft']>, 'revision' | 'tab'> | 'newest' | null): Promise<void> => {
      if (news === null || (news !== 'newest' && news.tab === opened?.tab)) return;
      const revision = news === 'newest' ? Infinity : news.revision;
      if (opened) await opened.follower.follow(revision);
      else toldEarly.current = Math.max(toldEarly.current, revision);
    },
    [opened],
  );

  /** Saves the merged text over theirs. */
  const keepMerged = (merged: DraftContent): void => {
    const { sync } = kept;
    if (sync.kind !== 'diverged') return;
    take(merged);
    opened?.keeper.settle(sync.theirs);
  };

  /**
   * Saves this editor's text as a revision in the history, then takes theirs. Resolves to an error message, or null.
   */
  const takeTheirs = async (): Promise<string | null> => {
    const { sync } = kept;
    if (sync.kind !== 'diverged' || !opened) return null;
    const { theirs } = sync;
    let base: Known = theirs;
    for (const own of unsavedIn(content.current)) {
      // Use a fresh tab name, or the server would merge this revision into the editor's next save.
      const sent = { base: base.revision, content: own, unsavedMs: unsavedFor(sync, performance.now()) };
      const answer = await saveDraft(address, { ...sent, tab: newTabName() });
      if (answer.kind === 'diverged') {
        opened.keeper.diverged(answer.theirs);
        return 'This draft was changed again elsewhere. Compare with the latest version.';
      }
      if (answer.kind === 'too-large') return answer.message;
      if (answer.kind === 'failed' && answer.trouble.kind === 'refused') return answer.trouble.message;
      if (answer.kind !== 'saved') return 'Couldn’t reach the server. Both drafts are safe. Try again.';
      base = answer;
    }
    content.current = { ...content.current, beside: [] };
    take(theirs.content);
    opened.keeper.settle(base);
    return null;
  };

  /** The text was submitted, so stop saving it and delete its copy. */
  const discard = (): void => {
    opened?.keeper.stop();
    opened?.follower.stop();
    if (opened) dropCopy(copyStorage(), owner, opened.tab);
  };

  return {
    kept,
    open,
    checking,
    changed,
    look,
    read,
    follow,
    keepMerged,
    takeTheirs,
    discard,
    keeper: opened?.keeper ?? null,
  };
}

const never = () => () => undefined;
