/**
 * A draft's state between the editor and the server. Pure: events go in, and the page's state and the time of the next
 * save come out. Only one save is in flight at a time, and text typed meanwhile never counts as saved. Times are in ms,
 * on one monotonic clock.
 */
import type { Draft } from '#contract/attempt/draft.ts';

/**
 * The text of one revision. `prose` is what the kata wants beside the code or instead of it, in the kata's own shape.
 */
export type DraftContent = Pick<Draft, 'language' | 'source' | 'prose'>;

/** The newest revision that this page has seen on the server; 0 before the first. */
export interface Known {
  revision: number;
  /** By the server's wall clock; null if there is no revision. */
  savedAt: number | null;
}

/** A revision that the server holds. `tab` names the editor that saved it. */
export interface ServerDraft extends Known {
  savedAt: number;
  tab: string;
  content: DraftContent;
}

/** When the first and the last unsaved change were made. */
interface Unsaved {
  firstAt: number;
  lastAt: number;
}

export type Trouble =
  | { kind: 'unreachable' }
  /** The server's message for the learner, such as that they are signed out. */
  | { kind: 'refused'; message: string };

export type DraftSync =
  /** The editor matches the server. */
  | { kind: 'clean'; known: Known }
  | { kind: 'dirty'; known: Known; unsaved: Unsaved }
  /**
   * `changed`: edits since the save was sent. `tries`: how many saves in a row have failed, most recently with
   * `trouble`.
   */
  | { kind: 'saving'; known: Known; sent: Unsaved; changed: Unsaved | null; tries: number; trouble: Trouble | null }
  | { kind: 'saved'; known: Known }
  /** Kept in this browser, and retried. */
  | { kind: 'offline'; known: Known; unsaved: Unsaved; trouble: Trouble; tries: number; retryAt: number }
  /** Two editors have changed it. Nothing is sent until the user chooses what to keep. */
  | { kind: 'diverged'; known: Known; unsaved: Unsaved; theirs: ServerDraft }
  /** Kept only in this browser until it is smaller. */
  | { kind: 'too-large'; known: Known; unsaved: Unsaved; message: string }
  /** The attempt accepts no more drafts. */
  | { kind: 'ended'; known: Known; unsaved: Unsaved | null };

export type DraftEvent =
  | { kind: 'changed'; at: number }
  | { kind: 'sent'; at: number }
  /** `more`: another text is still unsaved. */
  | { kind: 'saved'; revision: number; savedAt: number; more?: boolean; at: number }
  | { kind: 'diverged'; theirs: ServerDraft }
  | { kind: 'too-large'; message: string }
  | { kind: 'ended' }
  | { kind: 'failed'; trouble: Trouble; at: number }
  /** The server may be reachable again, after a reconnection, a wake-up or a focus. */
  | { kind: 'try-now'; at: number }
  /**
   * The conflict is settled. The editor now holds the chosen text on top of revision `base`, and `saved` says whether
   * `base` already equals it.
   */
  | { kind: 'settled'; base: Known; saved: boolean; at: number }
  /** The editor had no changes of its own, and loaded a newer revision from the server. */
  | { kind: 'followed'; revision: number; savedAt: number };

/** The delay from the last keystroke to a save. With a second of latency, the server has the text within two. */
export const pauseMs = 1000;
/** The longest delay before a save while the user types without a pause. */
export const typingMs = 10_000;
const retryMs = [2_000, 4_000, 8_000, 15_000, 30_000];

export const knownOf = (server: Known | null): Known => ({
  revision: server?.revision ?? 0,
  savedAt: server?.savedAt ?? null,
});

export const cleanAt = (server: Known | null): DraftSync => ({ kind: 'clean', known: knownOf(server) });

const touched = (unsaved: Unsaved | null, at: number): Unsaved => ({ firstAt: unsaved?.firstAt ?? at, lastAt: at });

/** Makes a save due without waiting for a pause. `since` is the time of the first unsaved change. */
const dueAtOnce = (at: number, since: number): Unsaved => ({ firstAt: Math.min(since, at - typingMs), lastAt: at });

/** The next state. Handles every event in every state, and ignores late or repeated answers. */
export function syncDraft(state: DraftSync, event: DraftEvent): DraftSync {
  const { known } = state;
  switch (event.kind) {
    case 'changed':
      return changed(state, event.at);
    case 'sent':
      return state.kind === 'dirty' || state.kind === 'offline'
        ? {
            kind: 'saving',
            known,
            sent: state.unsaved,
            changed: null,
            tries: state.kind === 'offline' ? state.tries : 0,
            trouble: state.kind === 'offline' ? state.trouble : null,
          }
        : state;
    case 'saved': {
      if (state.kind !== 'saving') return state;
      const now = { revision: event.revision, savedAt: event.savedAt };
      if (event.more) return { kind: 'dirty', known: now, unsaved: dueAtOnce(event.at, state.sent.firstAt) };
      return state.changed ? { kind: 'dirty', known: now, unsaved: state.changed } : { kind: 'saved', known: now };
    }
    case 'diverged':
      return state.kind === 'saving' || state.kind === 'diverged'
        ? { kind: 'diverged', known, unsaved: unsavedOf(state), theirs: event.theirs }
        : state;
    case 'too-large':
      if (state.kind !== 'saving') return state;
      return state.changed
        ? { kind: 'dirty', known, unsaved: state.changed }
        : { kind: 'too-large', known, unsaved: state.sent, message: event.message };
    case 'ended':
      return {
        kind: 'ended',
        known,
        unsaved: hasUnsaved(state) ? unsavedOf(state) : 'unsaved' in state ? state.unsaved : null,
      };
    case 'failed': {
      if (state.kind !== 'saving') return state;
      const retryAt = event.at + retryMs[Math.min(state.tries, retryMs.length - 1)]!;
      const tries = state.tries + 1;
      return { kind: 'offline', known, unsaved: unsavedOf(state), trouble: event.trouble, tries, retryAt };
    }
    case 'try-now':
      return state.kind === 'offline' ? { ...state, retryAt: event.at } : state;
    case 'settled':
      if (state.kind !== 'diverged') return state;
      return event.saved
        ? { kind: 'clean', known: event.base }
        : { kind: 'dirty', known: event.base, unsaved: dueAtOnce(event.at, state.unsaved.firstAt) };
    case 'followed':
      return (state.kind === 'clean' || state.kind === 'saved') && event.revision > known.revision
        ? { kind: 'clean', known: { revision: event.revision, savedAt: event.savedAt } }
        : state;
  }
}

const hasUnsaved = (
  state: DraftSync,
): state is Extract<DraftSync, { kind: 'saving' | 'dirty' | 'offline' | 'diverged' }> =>
  state.kind === 'saving' || state.kind === 'dirty' || state.kind === 'offline' || state.kind === 'diverged';

function changed(state: DraftSync, at: number): DraftSync {
  switch (state.kind) {
    case 'clean':
    case 'saved':
    case 'too-large':
      return { kind: 'dirty', known: state.known, unsaved: touched(null, at) };
    case 'saving':
      return { ...state, changed: touched(state.changed, at) };
    case 'ended':
    case 'dirty':
    case 'offline':
    case 'diverged':
      return { ...state, unsaved: touched(state.unsaved, at) };
  }
}

function unsavedOf(state: Extract<DraftSync, { kind: 'saving' | 'dirty' | 'offline' | 'diverged' }>): Unsaved {
  if (state.kind !== 'saving') return state.unsaved;
  return { firstAt: state.sent.firstAt, lastAt: (state.changed ?? state.sent).lastAt };
}

/** How long there have been unsaved changes at `at`; 0 if there are none. */
export function unsavedFor(state: DraftSync, at: number): number {
  const unsaved = state.kind === 'ended' ? state.unsaved : hasUnsaved(state) ? unsavedOf(state) : null;
  return unsaved === null ? 0 : at - unsaved.firstAt;
}

/** When to send next; null if nothing should be sent automatically. */
export function saveDueAt(state: DraftSync): number | null {
  if (state.kind === 'offline') return state.retryAt;
  if (state.kind !== 'dirty') return null;
  return Math.min(state.unsaved.lastAt + pauseMs, state.unsaved.firstAt + typingMs);
}

/** Why the draft is not saved. The trouble lasts through a retry, until a save succeeds. */
export const troubleOf = (state: DraftSync): Trouble | null =>
  state.kind === 'offline' || state.kind === 'saving' ? state.trouble : null;

/** Whether the editor matches the server, which still accepts saves. */
export const isSaved = ({ kind }: DraftSync): boolean => kind === 'clean' || kind === 'saved';

/** Whether the editor holds text that the server lacks, which this browser must therefore keep. */
export const isUnsaved = (state: DraftSync): boolean =>
  state.kind === 'ended' ? state.unsaved !== null : !isSaved(state);
