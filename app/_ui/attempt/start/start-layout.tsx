'use client';
/** The frame of every kata's start page: a wide text to read, and beside it the form that starts an attempt. */
import { useRef, type ReactNode } from 'react';
import { useCaughtKeys } from '#ui/keyboard/use-shortcuts.ts';
import type { Person } from '#ui/shell/account-menu.tsx';
import { TopBar } from '#ui/shell/top-bar.tsx';

interface StartLayoutProps {
  person: Person;
  /** The line above the title, which places the kata among the others. */
  kataLine: ReactNode;
  title: ReactNode;
  /** How the last attempt ended and what to do next. A print leaves them out. */
  notes: ReactNode;
  /** Why the kata matters. It takes the page's whole width, so the form must be brief: it stands beside the title. */
  opening?: ReactNode;
  /** The form's heading. */
  attempt: string;
  form: ReactNode;
  /** The texts. */
  children: ReactNode;
}

export function StartLayout({ person, kataLine, title, notes, opening, attempt, form, children }: StartLayoutProps) {
  const panel = useRef<HTMLElement>(null);
  useCaughtKeys({
    'Ctrl+Enter': () => panel.current?.querySelector<HTMLElement>('[type=submit][aria-keyshortcuts]')?.click(),
  });
  return (
    <>
      <TopBar person={person} />
      <main id="main" tabIndex={-1} className="page start-page outline-none" data-brief={opening ? true : undefined}>
        <div className="start-head">
          {kataLine}
          <h1 className="mt-1 wrap-anywhere">{title}</h1>
          <div className="print:hidden">
            <a href="#start" className="sr-only focus:not-sr-only">
              Skip to the start
            </a>
            {notes}
          </div>
        </div>
        {opening && <div className="start-opening">{opening}</div>}
        <div id="task" tabIndex={-1} className="start-task outline-none">
          {children}
        </div>
        <section ref={panel} id="start" tabIndex={-1} className="start-panel outline-none" aria-label="Start">
          {!opening && <h2>{attempt}</h2>}
          {form}
        </section>
      </main>
    </>
  );
}
