'use client';
/** The top bar of a desk for attempts: breadcrumbs, save status, time left and the desk's own buttons. */
import { ChevronLeft } from 'lucide-react';
import type { ReactNode } from 'react';
import { attemptName } from '../attempt/mode-words.ts';
import type { PageAttempt } from '../attempt/page-attempt.ts';
import type { PageClock } from '../attempt/server-clock.ts';
import { Timer, TimeRule } from '../attempt/timer.tsx';
import { Link } from '../controls/link.tsx';
import type { DraftState } from '../draft/draft-store.ts';
import { SavedState } from '../draft/saved-state.tsx';
import { Brand } from '../shell/brand.tsx';
import { ExamMenu } from '../shell/exam-menu.tsx';
import { smallIcon } from '../signs/icon.ts';
import { OfflineBar } from './offline-bar.tsx';

/** The attempt whose work is on the desk. */
export interface ActiveAttempt {
  attempt: PageAttempt;
  clock: PageClock | null;
  draft: DraftState;
}

interface AttemptBarProps {
  title: string;
  /** Makes the title a link back to the kata's page, where another attempt can start. */
  href?: string;
  active: ActiveAttempt;
  /** Shown in wide windows only. The desk's footer replaces them in small ones. */
  buttons: ReactNode;
}

export function AttemptBar({ title, href, active, buttons }: AttemptBarProps) {
  const name = attemptName(active.attempt);
  return (
    <>
      <header className="topbar attempt-bar">
        <h1 className="sr-only">{`${title}, ${name}`}</h1>
        <Brand compact />
        <nav className="crumbs grow" aria-label="Breadcrumb">
          {href === undefined ? (
            <span aria-current="page" dir="auto">
              {title}
            </span>
          ) : (
            <Link href={href} className="flex min-w-0 items-center gap-1 py-1.5 font-[550] text-ink">
              <ChevronLeft {...smallIcon} className="flex-none" />
              <span className="truncate" dir="auto">
                {title}
              </span>
            </Link>
          )}
          <span className="tag max-wide:hidden">{name}</span>
        </nav>
        <SavedState draft={active.draft} timed={active.attempt.mode !== 'practice'} />
        <Timer attempt={active.attempt} clock={active.clock} drafted={active.draft.sync.known.revision > 0} />
        {buttons && <span className="contents max-wide:hidden">{buttons}</span>}
        <ExamMenu />
      </header>
      <TimeRule attempt={active.attempt} clock={active.clock} />
      <OfflineBar draft={active.draft} active={active} />
    </>
  );
}
