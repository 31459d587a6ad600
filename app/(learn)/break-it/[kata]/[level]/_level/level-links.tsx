/** The ways out of a level: back to the list, and on after a win. */
import { ChevronLeft, ChevronRight } from 'lucide-react';
import type { FoundLevel } from '#server/work/level/queries.ts';
import { Button, buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { Brand } from '#ui/shell/brand.tsx';
import { icon, smallIcon } from '#ui/signs/icon.ts';

export interface ShownLevel extends Omit<FoundLevel, 'access'> {
  /** The kata that the player has yet to pass, if any. */
  task: string | null;
}

/** The list shows the player's own wins, so in class the last level leads nowhere. */
export function onwardPath({ kata, next, task }: ShownLevel, inClass: boolean): string | null {
  if (next === null) return inClass ? null : `/learn#${kata}`;
  return `/break-it/${kata}/${next.number}${task === null || task === kata ? '' : `?from=${task}`}`;
}

export function Trail({ level: { kata, name, number, count } }: { level: ShownLevel }) {
  return (
    <>
      <div className="contents max-wide:hidden">
        <Brand compact />
      </div>
      <nav className="crumbs grow" aria-label="Breadcrumb">
        <Link href={`/learn#${kata}`} className="flex h-control items-center gap-1">
          <ChevronLeft {...icon} className="wide:hidden" />
          Learn
        </Link>
        <ChevronRight {...smallIcon} className="max-wide:hidden" />
        <span aria-current="page">
          <span className="max-wide:sr-only">Break it: {name}, </span>level {number} of {count}
        </span>
      </nav>
    </>
  );
}

interface OnwardProps {
  level: ShownLevel;
  inClass: boolean;
  moves: number;
  onAgain(): void;
}

export function Onward({ level, inClass, moves, onAgain }: OnwardProps) {
  const { next, par } = level;
  const path = onwardPath(level, inClass);
  const task = inClass ? null : level.task;
  return (
    <>
      {task && (
        <>
          <p className="basis-full max-wide:hidden">Now write a program that doesn’t break.</p>
          <Link href={`/katas/${task}`} className={buttonClass({ look: 'primary', size: 'big' }, 'grow')}>
            Go to the kata
          </Link>
        </>
      )}
      {next && !task && (
        <p className="basis-full max-wide:hidden">
          <span className="text-ink-3">Level {next.number}</span> <b>{next.title}</b>
        </p>
      )}
      {path && (
        <Link href={path} className={buttonClass({ look: task ? 'plain' : 'primary', size: 'big' }, 'grow')}>
          {next ? 'Next level' : 'All levels'} <kbd translate="no">→</kbd>
        </Link>
      )}
      {!task && (
        <Button size="big" onClick={onAgain}>
          {moves > par ? 'Try for par' : 'Play again'} <kbd translate="no">R</kbd>
        </Button>
      )}
    </>
  );
}
