/** The ways out of a level: back to the list, and on after a win. */
import { ChevronLeft, ChevronRight } from 'lucide-react';
import type { FoundLevel } from '#server/level/queries.ts';
import { Button, buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { Brand } from '#ui/shell/brand.tsx';
import { icon, smallIcon } from '#ui/signs/icon.ts';

export type ShownLevel = Omit<FoundLevel, 'access'>;

/** The list shows the player's own wins, so in class the last level leads nowhere. */
export const onwardPath = ({ kata, next }: ShownLevel, inClass: boolean): string | null =>
  next ? `/break-it/${kata}/${next.number}` : inClass ? null : '/break-it';

export function Trail({ level: { name, number, count } }: { level: ShownLevel }) {
  return (
    <>
      <div className="contents max-wide:hidden">
        <Brand compact />
      </div>
      <nav className="crumbs grow" aria-label="Breadcrumb">
        <Link href="/break-it" className="flex h-control items-center gap-1">
          <ChevronLeft {...icon} className="wide:hidden" />
          Break it
        </Link>
        <ChevronRight {...smallIcon} className="max-wide:hidden" />
        <span aria-current="page">
          <span className="max-wide:sr-only">{name}, </span>level {number} of {count}
        </span>
      </nav>
    </>
  );
}

interface OnwardProps {
  level: ShownLevel;
  path: string | null;
  moves: number;
  onAgain(): void;
}

export function Onward({ level, path, moves, onAgain }: OnwardProps) {
  const { next, par } = level;
  return (
    <>
      {next && (
        <p className="basis-full max-wide:hidden">
          <span className="text-ink-3">Level {next.number}</span> <b>{next.title}</b>
        </p>
      )}
      {path && (
        <Link href={path} className={buttonClass({ look: 'primary', size: 'big' }, 'grow')}>
          {next ? 'Next level' : 'All levels'} <kbd translate="no">→</kbd>
        </Link>
      )}
      <Button size="big" onClick={onAgain}>
        {moves > par ? 'Try for par' : 'Play again'} <kbd translate="no">R</kbd>
      </Button>
    </>
  );
}
