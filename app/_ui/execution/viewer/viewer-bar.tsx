'use client';
/** The viewer's top bar: breadcrumbs or an attempt's clock, menus and the link to this event. */
import { Check, ChevronLeft, ChevronRight, Link2, X } from 'lucide-react';
import { Fragment, memo, type ReactNode } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { Brand } from '#ui/shell/brand.tsx';
import { icon, smallIcon } from '#ui/signs/icon.ts';
import { type AttemptFrame, BackToCode } from './attempt-frame.tsx';
import type { Copied } from './use-copy-link.ts';

export interface Crumb {
  title: string;
  href: string;
}

interface ViewerBarProps {
  /** Furthest first. A phone shows only the first, which leads back to the work. */
  crumbs: readonly Crumb[];
  /** This page. */
  title: string;
  /** Replaces the breadcrumbs. */
  attempt?: AttemptFrame;
  copied: Copied;
  /** Undefined if the execution has no address. */
  onCopy: (() => void) | undefined;
  /** The bar's other controls. */
  children?: ReactNode;
}

const copyFaces = {
  no: { Glyph: Link2, words: 'Copy link to this event' },
  yes: { Glyph: Check, words: 'Link copied' },
  refused: { Glyph: X, words: 'Not copied: use the address bar' },
};

export const ViewerBar = memo(function ViewerBar(props: ViewerBarProps) {
  const { crumbs, title, attempt, copied, onCopy, children } = props;
  const { Glyph, words } = copyFaces[copied];
  return (
    <header className="topbar viewer-bar">
      {attempt ? (
        <>
          <BackToCode onBack={attempt.onBack} />
          <span className="grow" />
          {attempt.timer}
        </>
      ) : (
        <Trail crumbs={crumbs} title={title} />
      )}
      {children}
      {onCopy && (
        <Button className="copy-link" title="Copy link, L" onClick={onCopy}>
          <Glyph {...smallIcon} />
          <span className="max-wide:sr-only" aria-live="polite">
            {words}
          </span>
        </Button>
      )}
    </header>
  );
});

function Trail({ crumbs, title }: Pick<ViewerBarProps, 'crumbs' | 'title'>) {
  const [first] = crumbs;
  return (
    <>
      <Brand compact />
      <nav className="crumbs grow" aria-label="Breadcrumb">
        {first && (
          <Link href={first.href} className="flex items-center gap-1 truncate wide:hidden">
            <ChevronLeft {...icon} />
            <span className="truncate">{first.title}</span>
          </Link>
        )}
        {crumbs.map((crumb) => (
          <Fragment key={crumb.href}>
            <Link href={crumb.href} className="truncate max-wide:hidden">
              {crumb.title}
            </Link>
            <ChevronRight {...smallIcon} className="flex-none max-wide:hidden" />
          </Fragment>
        ))}
        <span aria-current="page" className="max-wide:sr-only">
          {title}
        </span>
      </nav>
    </>
  );
}
