'use client';
/** The draft of an attempt or of a text outside of one, joined to this browser and to the server: opened once the editor is there, kept from then on. */
import { useCallback, useEffect, useLayoutEffect, useRef, useState, useSyncExternalStore } from 'react';
import { flushSync } from 'react-dom';
import type { Prose } from '../../../contract/draft.ts';
import type { AttemptNews } from '../../../contract/attempt-events.ts';
import { type Language } from '../../../contract/languages.ts';
import { askBeforeOpening, askNewest, type Newest } from './ask-newest.ts';
import { copyStorage, livingAfterRestore } from './copy-storage.ts';
import type { Kept } from './draft-keeper.ts';
import { isUnsaved, syncDraft, unsavedFor, type DraftContent, type Known, type ServerDraft } from './draft-sync.ts';
import { after, startEditorDraft, type EditorDraft } from './editor-draft.ts';
import { livingTabs, newTabName } from './living-tabs.ts';
import { dropCopy, readCopies, type CopyOwner } from './local-copy.ts';
import { newestHere, savedNow, type SavedWork } from './newest-known.ts';
import { openDraft, type OpenedDraft, type Work } from './open-draft.ts';
import { draftAddress, saveDraft } from './save-draft.ts';
import { contentIn, sourcesOf, unsavedIn, writeIn, type EditorWork } from './unsaved-languages.ts';
import { watchPage } from './watch-page.ts';

/** `server` and `work` are those that the page was rendered with. The server may have newer ones by now. */
export interface DraftSettings extends SavedWork {
  owner: CopyOwner;
  /** Puts a draft of somebody else's into the editor; `beside`: what is newer in other languages. */
  show(content: DraftContent, beside: Work['sources']): void;
  /** How the attempt stands, as the server says it with the newest draft: before anything can be written, if it answers in time. */
  onAttempt?(news: AttemptNews): void;
}

/** An editor waits this long to hear what the newest draft is; then this browser's own copy opens. */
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
  /** The page was out of sight with all that it had, and there may be something newer. */
  const [checking, setChecking] = useState(false);
  /** All that is written, in every language; `language` is the one that was written in last. */
  const content = useRef<EditorWork>({ ...work, beside: [] });
  /** The language that the editor shows. */
  const shown = useRef(work.language);
  /** The newest revision that was told of before the editor was there; 0: none. */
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

  /** Puts what was saved elsewhere into the editor, as the editor's own content. */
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

  /** Once the editor is there. Null where its page has gone meanwhile: then nothing was touched. */
  const open = async (): Promise<OpenedDraft | null> => {
    const storage = copyStorage();
    const page = { server, work };
    // Not to be written in yet, and yet no older than what was seen here last.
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

  /** The editor's text became another by somebody's hand. */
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

  /** The editor shows another language, and nothing has changed. */
  const look = (language: Language): void => {
    shown.current = language;
    opened?.keep();
  };

  /**
   * Follows another editor's save, where this one has nothing of its own; asks for its text only then. `newest`: whatever there may be,
   * where nobody tells.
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

  /** Keeps what was merged, over theirs. */
  const keepMerged = (merged: DraftContent): void => {
    const { sync } = kept;
    if (sync.kind !== 'diverged') return;
    take(merged);
    opened?.keeper.settle(sync.theirs);
  };

  /** Takes theirs, after this editor's own has become a revision of the history. Answers with what is wrong, or null. */
  const takeTheirs = async (): Promise<string | null> => {
    const { sync } = kept;
    if (sync.kind !== 'diverged' || !opened) return null;
    const { theirs } = sync;
    let base: Known = theirs;
    for (const own of unsavedIn(content.current)) {
      // Under a name of its own: what one editor saves shortly after is merged into the later revision.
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

  /** It was handed in, and is a draft no more. */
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
