'use client';
/**
 * A banner shown while saving fails. It gives the reason, says what is safe and whether the clock still runs. The top
 * bar may have no room for that.
 */
import { TriangleAlert, WifiOff } from 'lucide-react';
import { timingOf, type PageAttempt, type Timing } from '../attempt/page-attempt.ts';
import type { PageClock } from '../attempt/server-clock.ts';
import { useCountdown } from '../attempt/use-countdown.ts';
import { RefusalText } from '../controls/refusal-text.tsx';
import type { DraftState } from '../draft/draft-store.ts';
import { troubleOf } from '../draft/draft-sync.ts';
import { smallIcon } from '../signs/icon.ts';

interface OfflineBarProps {
  draft: DraftState;
  /** The attempt, if there is one. It may have a deadline. */
  active?: { attempt: PageAttempt; clock: PageClock | null };
}

export function OfflineBar({ draft, active }: OfflineBarProps) {
  const said = wordsOf(draft);
  if (said === null) return null;
  const { head, text, offline } = said;
  const Glyph = offline ? WifiOff : TriangleAlert;
  const timing = active ? timingOf(active.attempt) : null;
  return (
    <p className="offline-bar">
      <Glyph {...smallIcon} className="flex-none text-ochre" />
      <span>
        <b>{head}.</b> <RefusalText message={text} /> {active && timing && <ClockWords timing={timing} {...active} />}
      </span>
    </p>
  );
}

/** Says what happens to unsaved work, depending on the time left. */
function ClockWords({ timing, attempt, clock }: { timing: Timing; attempt: PageAttempt; clock: PageClock | null }) {
  const { kind } = useCountdown(timing, clock, attempt.serverNow);
  if (kind === 'left') return 'The clock is still running.';
  return attempt.exam
    ? 'Only work saved before the deadline is judged. Keep this page open, and tell an instructor.'
    : 'Time is up. Work saved before the deadline is submitted, and later changes will be kept as overtime.';
}

function wordsOf({ sync, inBrowser }: DraftState): { head: string; text: string; offline: boolean } | null {
  if (sync.kind === 'too-large') return { head: 'Too large', text: sync.message, offline: false };
  const trouble = troubleOf(sync);
  if (trouble === null) return null;
  const where = inBrowser
    ? 'Your work is kept in this browser.'
    : 'This browser can’t store a copy of your work. Keep this page open.';
  return trouble.kind === 'refused'
    ? { head: 'Not saved', text: `${trouble.message} ${where}`, offline: false }
    : { head: 'Offline', text: where, offline: true };
}
