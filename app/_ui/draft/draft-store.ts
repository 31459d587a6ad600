/**
 * One editor's draft: its text, and how much of that is safe. Every change goes into this browser's copy at once
 * (local-copy.ts), and to the server (send-draft.ts) when the state machine in draft-sync.ts says so. The store knows
 * nothing of React: use-draft.ts subscribes to it.
 */
import type { AttemptNews } from '#contract/attempt/attempt-events.ts';
import { slowestPaceMs, type Prose } from '#contract/attempt/draft.ts';
import type { Work } from '#contract/attempt/newest-draft.ts';
import type { Language } from '#contract/language/languages.ts';
import type { askNewest, Newest } from './ask-newest.ts';
import {
  cleanAt,
  isSaved,
  isUnsaved,
  knownOf,
  saveDueAt,
  syncDraft,
  unsavedFor,
  type DraftContent,
  type DraftEvent,
  type DraftSync,
  type Known,
  type ServerDraft,
} from './draft-sync.ts';
import { createFollower, type Follower } from './follower.ts';
import { newTabName, type LivingTabs } from './living-tabs.ts';
import { dropCopy, keepCopy, readCopies, sameContent, type CopyOwner, type DraftStorage } from './local-copy.ts';
import { newestHere, savedNow, type SavedWork } from './newest-known.ts';
import { openDraft } from './open-draft.ts';
import { answerTimeoutMs, draftAddress, type sendDraft } from './send-draft.ts';
import { afterSave, nextUnsaved, takeIn, unsavedIn, writeIn, type EditorWork } from './unsaved-languages.ts';

export interface DraftState {
  /** The user may type only while it is `open`. A `checking` draft was open, and asks whether it is still the newest. */
  stage: 'unopened' | 'open' | 'checking';
  work: EditorWork;
  /** The language that the editor shows. */
  shown: Language | null;
  /** How often a text from elsewhere has replaced `work`. An editor with its own buffer reloads when this rises. */
  loads: number;
  sync: DraftSync;
  /** Whether this browser accepted its copy. If not, a crash loses unsaved changes. */
  inBrowser: boolean;
  /** Whether the editor opened with text that only this browser had. */
  recovered: boolean;
  /** The attempt's state, which comes with the newest draft, and whether it came before the user could type. */
  told: { news: AttemptNews; beforeTyping: boolean } | null;
}

export interface DraftPorts {
  copyStorage(): DraftStorage;
  /** Brings back the copies that a killed browser lost. */
  restoreCopies(): Promise<unknown>;
  livingTabs: LivingTabs;
  sendDraft: typeof sendDraft;
  askNewest: typeof askNewest;
}

/** An editor waits this long for the newest draft, then goes on with this browser's own copy. */
const openingMs = 2000;

const showing = ({ server, work }: SavedWork) => ({
  work: { ...work, beside: [] },
  shown: work.language,
  sync: cleanAt(server),
});

/** `rendered` is the work that the page came with. The store touches no port until it opens, so a server can render it. */
export function createDraftStore(owner: CopyOwner, rendered: SavedWork, ports: DraftPorts) {
  const address = draftAddress(owner);
  const tab = newTabName();
  /** A dead editor whose work this one continues also counts, because its last save may still arrive. */
  const ownTabs = [tab];
  const listeners = new Set<() => void>();
  let state: DraftState = {
    ...showing(rendered),
    stage: 'unopened',
    loads: 0,
    inBrowser: true,
    recovered: false,
    told: null,
  };
  let attached = true;
  let opening: Promise<void> | null = null;
  /** Set from the opening until the editor goes. At other times the store neither saves nor writes its copy. */
  let running: { follower: Follower; die(): void } | null = null;
  /** The newest revision that was reported before the opening; 0 if none. */
  let toldEarly = 0;
  let saveTimer: ReturnType<typeof setTimeout> | undefined;
  /** A busy server has asked for no automatic save before this. */
  let heldUntil = -Infinity;

  function subscribe(listener: () => void): () => void {
    listeners.add(listener);
    return () => listeners.delete(listener);
  }

  function update(change: Partial<DraftState>): void {
    state = { ...state, ...change };
    for (const listener of [...listeners]) listener();
  }

  // Saving: write, dispatch, keep, schedule, save.

  function write(work: EditorWork, shown = state.shown): void {
    update({ work, shown });
    dispatch({ kind: 'changed', at: performance.now() });
  }

  function dispatch(event: DraftEvent): void {
    const sync = syncDraft(state.sync, event);
    if (sync === state.sync || !running) return;
    update({ sync, inBrowser: keep(sync) });
    schedule();
  }

  function keep(sync: DraftSync): boolean {
    return keepCopy(ports.copyStorage(), owner, {
      tab,
      base: sync.known.revision,
      // Another language may still hold a text that is too large to save, long after the draft is saved.
      unsaved: isUnsaved(sync) || state.work.beside.length > 0,
      changedAt: Date.now(),
      unsavedMs: unsavedFor(state.sync, performance.now()),
      ...state.work,
      shown: state.shown,
    });
  }

  function schedule(): void {
    clearTimeout(saveTimer);
    const dueAt = saveDueAt(state.sync);
    if (dueAt === null) return;
    saveTimer = setTimeout(() => void save(), Math.max(0, Math.max(dueAt, heldUntil) - performance.now()));
  }

  /** Resolves to whether the save succeeded and there is more to save. */
  async function save(): Promise<boolean> {
    const dueAt = saveDueAt(state.sync);
    if (dueAt === null || !running) return false;
    const sentAt = performance.now();
    // The wait that the server asked for was not spent typing, and must not make a paste look typed.
    const unsavedMs = unsavedFor(state.sync, sentAt - Math.max(0, Math.min(sentAt, heldUntil) - dueAt));
    heldUntil = -Infinity;
    dispatch({ kind: 'sent', at: sentAt });
    const content = nextUnsaved(state.work);
    const answer = await ports.sendDraft(address, { tab, base: state.sync.known.revision, content, unsavedMs });
    const at = performance.now();
    if (answer.kind === 'saved') {
      const more = markSaved(content);
      // From the sending, so that a slow answer cannot push the wait into an attempt's last minute.
      if (!more) heldUntil = sentAt + Math.min(answer.nextSaveMs ?? 0, slowestPaceMs);
      dispatch({ ...answer, more, at });
      return more;
    }
    dispatch(answer.kind === 'failed' ? { ...answer, at } : answer);
    if (answer.kind === 'diverged') settleFalseConflict(answer.theirs);
    return false;
  }

  /** Returns whether a text in another language is still unsaved. */
  function markSaved(content: DraftContent): boolean {
    update({ work: afterSave(state.work, content) });
    return content.language !== state.work.language;
  }

  /** Saves without waiting for a pause. Resolves once everything is saved, or cannot be saved now. */
  async function flush(): Promise<DraftSync> {
    while (state.sync.kind === 'saving')
      await new Promise<void>((resolve) => {
        const unsubscribe = subscribe(() => (unsubscribe(), resolve()));
      });
    while (await save());
    return state.sync;
  }

  // Other editors: following their saves, and settling conflicts with them.

  async function ask(timeoutMs: number): Promise<Newest> {
    const query = state.sync.known.revision === 0 ? '?brief' : '';
    const newest = await ports.askNewest(address + query, state.work.language, timeoutMs);
    if ('attempt' in newest && newest.attempt)
      update({ told: { news: newest.attempt, beforeTyping: state.stage !== 'open' } });
    return newest;
  }

  /** Fetches another editor's save, unless this one has changes of its own. `newest` checks without news of one. */
  async function follow(saved: { revision: number; tab: string } | 'newest' | null): Promise<void> {
    if (saved === null || (saved !== 'newest' && saved.tab === tab)) return;
    const revision = saved === 'newest' ? Infinity : saved.revision;
    if (running) await running.follower.follow(revision);
    else toldEarly = Math.max(toldEarly, revision);
  }

  function load(theirs: DraftContent, others: Work['sources'] = {}): void {
    update({ work: takeIn(state.work, theirs, others), shown: theirs.language, loads: state.loads + 1 });
  }

  function settle(base: Known, saved = false): void {
    dispatch({ kind: 'settled', base: knownOf(base), saved, at: performance.now() });
  }

  function settleFalseConflict(theirs: ServerDraft): void {
    // The answer to one of our own saves was lost. The server has our earlier text, so continue from it.
    if (ownTabs.includes(theirs.tab)) return settle(theirs);
    const own = nextUnsaved(state.work);
    if (sameContent(own, theirs.content)) settle(theirs, !markSaved(own));
  }

  /** Saves the merged text over theirs. */
  function keepMerged(merged: DraftContent): void {
    if (state.sync.kind !== 'diverged') return;
    load(merged);
    settle(state.sync.theirs);
  }

  /** Saves this editor's text as a revision in the history, then takes theirs. Resolves to an error message, or null. */
  async function takeTheirs(): Promise<string | null> {
    const { sync } = state;
    if (sync.kind !== 'diverged') return null;
    let base: Known = sync.theirs;
    for (const content of unsavedIn(state.work)) {
      // Use a fresh tab name, or the server would merge this revision into the editor's next save.
      const sent = { tab: newTabName(), content, unsavedMs: unsavedFor(sync, performance.now()) };
      const answer = await ports.sendDraft(address, { ...sent, base: base.revision });
      if (answer.kind === 'diverged') {
        dispatch(answer);
        return 'Your work was changed again elsewhere. Compare with the latest version.';
      }
      if (answer.kind === 'too-large') return answer.message;
      if (answer.kind === 'failed' && answer.trouble.kind === 'refused') return answer.trouble.message;
      if (answer.kind !== 'saved') return 'Couldn’t reach the server. Both versions are safe. Try again.';
      base = answer;
    }
    update({ work: { ...state.work, beside: [] } });
    load(sync.theirs.content);
    settle(base);
    return null;
  }

  // Opening and closing.

  async function openFirst(page: SavedWork): Promise<void> {
    const storage = ports.copyStorage();
    // The editor is still read-only, but should show nothing older than this browser last saw.
    const here = newestHere(page, readCopies(storage, owner));
    if (here !== page) update(showing(here));
    const [newest] = await Promise.all([ask(openingMs), ports.restoreCopies()]);
    // Only now, because another editor may have started meanwhile, and its copy must not be inherited.
    const living = await ports.livingTabs.list();
    if (!attached) return;
    if (newest.kind === 'unanswered') toldEarly = Infinity;
    const saved = savedNow(newest, page, readCopies(storage, owner));
    const found = openDraft({ storage, owner, tab, living, ...saved, now: performance.now(), wallNow: Date.now() });
    const { shown, sync, recovered, heirOf, ...work } = found;
    // If the browser cannot tell who is alive, the copy may belong to a living editor, whose saves are not ours.
    if (heirOf !== null && ports.livingTabs.canTell()) ownTabs.push(heirOf);
    update({ stage: 'open', work, shown, recovered, sync: newest.kind === 'ended' ? syncDraft(sync, newest) : sync });
    start();
  }

  /** Locks an open editor that may be out of date, until it has the text that was saved since. */
  async function recheck(): Promise<void> {
    if (!running) return;
    update({ stage: 'checking' });
    await Promise.race([follow('newest'), new Promise((resolve) => setTimeout(resolve, openingMs))]);
    update({ stage: 'open' });
  }

  function start(): void {
    const follower = createFollower({
      isBehind: (revision) => isSaved(state.sync) && revision > state.sync.known.revision,
      ask: () => ask(answerTimeoutMs),
      take({ draft: { content, revision, savedAt }, work }) {
        load(content, work.sources);
        dispatch({ kind: 'followed', revision, savedAt });
      },
      end: () => dispatch({ kind: 'ended' }),
    });
    running = { follower, die: ports.livingTabs.join(tab) };
    schedule();
    if (toldEarly > 0) void follower.follow(toldEarly);
  }

  function stop(): void {
    clearTimeout(saveTimer);
    running?.follower.stop();
    running?.die();
    running = null;
  }

  return {
    owner,
    /** The same object until something changes. */
    current: () => state,
    subscribe,
    /** The returned function sends a last save and stops. In development React then attaches the store again. */
    attach(): () => void {
      attached = true;
      if (state.stage !== 'unopened' && !running) start();
      return () => {
        attached = false;
        void flush();
        stop();
      };
    },
    /** Call this once the editor exists. If its page goes meanwhile, the draft stays unopened and touches nothing. */
    open: (page = rendered): Promise<void> =>
      state.stage === 'unopened' ? (opening ??= openFirst(page).finally(() => (opening = null))) : recheck(),
    recheck,
    writeSource: (language: Language, source: string) =>
      write(writeIn(state.work, { language, source }, isUnsaved(state.sync)), language),
    writeProse: (change: (before: Prose) => Prose) => write({ ...state.work, prose: change(state.work.prose ?? {}) }),
    /** Shows another language, which changes no text. */
    show(language: Language): void {
      update({ shown: language });
      if (running) keep(state.sync);
    },
    flush,
    /** The server may be reachable again. */
    tryNow(): void {
      dispatch({ kind: 'try-now', at: performance.now() });
      running?.follower.tryNow();
    },
    follow,
    keepMerged,
    takeTheirs,
    /** The text was submitted, so stop saving it and delete its copy. */
    discard(): void {
      stop();
      dropCopy(ports.copyStorage(), owner, tab);
    },
  };
}

export type DraftStore = ReturnType<typeof createDraftStore>;
