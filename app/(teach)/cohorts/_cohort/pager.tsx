'use client';
/** Moves to the previous or next learner in a list, with K and J or the named buttons. */
import { ChevronLeft, ChevronRight } from 'lucide-react';
import { useRouter } from 'next/navigation';
import { visibleText } from '#content/words/visible-text.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { useKeys } from '#ui/keyboard/use-keys.ts';
import { smallIcon } from '#ui/signs/icon.ts';

interface Neighbour {
  name: string;
  href: string;
}

interface PagerProps {
  previous: Neighbour | null;
  next: Neighbour | null;
  /** "2 of 4" */
  place: string;
}

export function Pager({ previous, next, place }: PagerProps) {
  const router = useRouter();
  useKeys({
    j: next ? () => router.push(next.href) : undefined,
    k: previous ? () => router.push(previous.href) : undefined,
  });
  return (
    <nav className="flex flex-wrap items-center gap-2" aria-label="Other learners">
      <span className="text-12 text-ink-3 max-wide:basis-full">{place}</span>
      {previous && (
        <Link className={buttonClass()} href={previous.href} aria-keyshortcuts="K">
          <ChevronLeft {...smallIcon} />
          <Name {...previous} />{' '}
          <kbd className="max-wide:hidden" translate="no">
            K
          </kbd>
        </Link>
      )}
      {next && (
        <Link className={buttonClass()} href={next.href} aria-keyshortcuts="J">
          <Name {...next} />{' '}
          <kbd className="max-wide:hidden" translate="no">
            J
          </kbd>
          <ChevronRight {...smallIcon} />
        </Link>
      )}
    </nav>
  );
}

const Name = ({ name }: Neighbour) => <bdi className="max-w-[11rem] truncate leading-normal">{visibleText(name)}</bdi>;
