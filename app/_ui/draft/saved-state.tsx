'use client';
/** Shows whether the work is saved, always in the same place and at the same width. */
import { Check, CircleDashed, GitCompareArrows, Lock, TriangleAlert, WifiOff, type LucideIcon } from 'lucide-react';
import { Status, type Tone } from '../signs/status.tsx';
import { LocalTime } from '../time/local-time.tsx';
import type { DraftState } from './draft-store.ts';
import { isUnsaved, type Trouble } from './draft-sync.ts';

interface Look {
  tone: Tone;
  glyph: LucideIcon;
  word: string;
  /**
   * A few words after the label, if there is room; the strip below the bar has the full sentences. Defaults to the time
   * of the server's draft.
   */
  more?: string;
  /** Announced to screen readers on entering this state. Success is not announced. */
  aloud?: string;
}

/** How a standalone text ends: prose is submitted; a judgement is sent, or there is nothing left to judge. */
export type StandaloneEnd = 'submitted' | 'closed';

interface SavedStateProps {
  draft: DraftState;
  /** How the text ends, if it is outside an attempt. */
  standalone?: StandaloneEnd;
  timed?: boolean;
}

export function SavedState({ draft, standalone, timed = false }: SavedStateProps) {
  const { tone, glyph, word, more, aloud } = lookOf(draft, standalone, timed);
  const { revision, savedAt } = draft.sync.known;
  return (
    <span className="saved" data-saved={draft.sync.kind} data-revision={revision} title={more}>
      <Status tone={tone} glyph={glyph} small>
        {word}
      </Status>
      <span className="saved-more">{more ?? (savedAt !== null && <LocalTime ms={savedAt} />)}</span>
      <span className="sr-only" role="status">
        {aloud}
      </span>
    </span>
  );
}

function lookOf({ sync, inBrowser }: DraftState, standalone: StandaloneEnd | undefined, timed: boolean): Look {
  if (!inBrowser && isUnsaved(sync) && sync.kind !== 'saving')
    return trouble(
      TriangleAlert,
      'No backup',
      'no copy in this browser',
      'This browser can’t store a copy of your work.',
    );
  switch (sync.kind) {
    case 'clean':
    case 'saved':
      return sync.known.revision === 0
        ? { tone: 'none', glyph: Check, word: 'No changes', more: '' }
        : { tone: 'held', glyph: Check, word: 'Saved' };
    case 'dirty':
      return trouble(CircleDashed, 'Unsaved');
    case 'saving':
      return sync.trouble ? notSaved(sync.trouble, timed) : trouble(CircleDashed, 'Saving');
    case 'offline':
      return notSaved(sync.trouble, timed);
    case 'diverged':
      return trouble(GitCompareArrows, 'Changed elsewhere', 'choose a version', 'Your work was changed elsewhere.');
    case 'too-large':
      return trouble(TriangleAlert, 'Too large', 'kept in this browser', sync.message);
    case 'ended':
      return sync.unsaved
        ? trouble(
            Lock,
            'Not included',
            `${standalone ?? 'ended'}; kept in this browser`,
            `${standalone ? `This was ${standalone} elsewhere.` : 'The attempt has ended.'} Your changes are kept in this browser.`,
          )
        : { tone: 'none', glyph: Lock, word: endWords[standalone ?? 'ended'] };
  }
}

const endWords = { submitted: 'Submitted', closed: 'Closed', ended: 'Ended' } as const;

function notSaved(what: Trouble, timed: boolean): Look {
  if (what.kind === 'refused') return trouble(TriangleAlert, 'Not saved', 'kept in this browser', what.message);
  return trouble(
    WifiOff,
    'Offline',
    'kept in this browser',
    `Offline. Your work is kept in this browser.${timed ? ' The clock is still running.' : ''}`,
  );
}

const trouble = (glyph: LucideIcon, word: string, more?: string, aloud?: string): Look => ({
  tone: 'caution',
  glyph,
  word,
  more,
  aloud,
});
