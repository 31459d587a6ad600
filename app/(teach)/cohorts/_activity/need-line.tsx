/** One learner under "Who needs you": a link, an age and a sentence. */
import type { ReactNode } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { Link } from '#ui/controls/link.tsx';

interface NeedLineProps {
  name: string;
  href: string;
  /** From `agoText`. */
  ago: string;
  children: ReactNode;
}

export function NeedLine({ name, href, ago, children }: NeedLineProps) {
  return (
    <li className="block!">
      <span className="flex items-baseline justify-between gap-2">
        <Link href={href} className="truncate font-semibold">
          <bdi>{visibleText(name)}</bdi>
        </Link>
        <span className="num flex-none text-12 text-ink-3">{ago === 'now' ? ago : `${ago} ago`}</span>
      </span>
      <span className="line-clamp-2 text-12 wrap-anywhere text-ink-2">{children}</span>
    </li>
  );
}
