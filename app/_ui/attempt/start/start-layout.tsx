'use client';
/** The frame of every kata's start page: a wide text to read, and beside it the form that starts an attempt. */
import { Fragment, useRef, type ReactNode } from 'react';
import { catalogue } from '#content/catalogue.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { numberOf, sequelsOf } from '#content/kata-definition/numbering.ts';
import { isVariant, kataFamily, onService } from '#content/kata-definition/variants.ts';
import { Link } from '#ui/controls/link.tsx';
import { useCaughtKeys } from '#ui/keyboard/use-shortcuts.ts';
import type { Person } from '#ui/shell/account-menu.tsx';
import { TopBar } from '#ui/shell/top-bar.tsx';

interface StartLayoutProps {
  person: Person;
  kata: Kata;
  /** The kata's own page, if this page is below it. */
  href?: string;
  title: ReactNode;
  /** How the last attempt ended and what to do next. A print leaves them out. */
  notes: ReactNode;
  /** Why the kata matters. It takes the page's whole width, above the task. */
  opening?: ReactNode;
  /** The form's heading. */
  attempt: string;
  form: ReactNode;
  /** The texts. */
  children: ReactNode;
}

export function StartLayout({ person, kata, href, title, notes, opening, attempt, form, children }: StartLayoutProps) {
  const panel = useRef<HTMLElement>(null);
  useCaughtKeys({
    'Ctrl+Enter': () => panel.current?.querySelector<HTMLElement>('[type=submit][aria-keyshortcuts]')?.click(),
  });
  return (
    <>
      <TopBar person={person} />
      <main id="main" tabIndex={-1} className="page start-page outline-none" data-opening={opening ? true : undefined}>
        <div className="start-head">
          <p className="text-13 text-ink-3">
            Kata {numberOf(kata, catalogue)} · {href === undefined ? kata.title : <Link href={href}>{kata.title}</Link>}
            <Relatives kata={kata} />
            <Sequels kata={kata} />
          </p>
          <h1 className="mt-1">{title}</h1>
          <div className="print:hidden">
            <a href="#start" className="sr-only focus:not-sr-only">
              Skip to the start
            </a>
            {notes}
          </div>
          {opening}
        </div>
        <div id="task" tabIndex={-1} className="start-task outline-none">
          {children}
        </div>
        <section ref={panel} id="start" tabIndex={-1} className="start-panel outline-none" aria-label="Start">
          <h2>{attempt}</h2>
          {form}
        </section>
      </main>
    </>
  );
}

/** Links to the rest of the kata's family. */
function Relatives({ kata }: { kata: Kata }) {
  const others = kataFamily(kata, catalogue).filter(({ slug, status }) => slug !== kata.slug && status === 'open');
  const shown = isVariant(kata) ? others.filter((other) => !isVariant(other)) : others;
  if (shown.length === 0) return null;
  return (
    <span className="print:hidden">
      {isVariant(kata) ? ' · The same problem as ' : ' · The same problem '}
      {shown.map((other, index) => (
        <Fragment key={other.slug}>
          {index > 0 && ' or '}
          <Link href={`/katas/${other.slug}`}>{isVariant(other) ? onService(other) : other.title}</Link>
        </Fragment>
      ))}
    </span>
  );
}

/** Links a kata and its sequels to each other. */
function Sequels({ kata }: { kata: Kata }) {
  const linked = [...catalogue.filter(({ slug }) => slug === kata.sequelOf), ...sequelsOf(kata, catalogue)];
  return linked
    .filter(({ status }) => status === 'open')
    .map(({ slug, title }) => (
      <span key={slug} className="print:hidden">
        {slug === kata.sequelOf ? ' · The sequel to ' : ' · Sequel: '}
        <Link href={`/katas/${slug}`}>{title}</Link>
      </span>
    ));
}
