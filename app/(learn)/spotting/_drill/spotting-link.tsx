'use client';
/** Links from the glossary to the drill, or back to the story that is open there. */
import { useSyncExternalStore } from 'react';
import { Link } from '#ui/controls/link.tsx';
import { hasPlace } from './place.ts';

interface SpottingLinkProps {
  /** The learner's id. */
  account: string;
  /** The label to show if no story is open. */
  children: string;
  className?: string;
}

export function SpottingLink({ account, children, className }: SpottingLinkProps) {
  const open = useSyncExternalStore(
    never,
    () => hasPlace(sessionStorage, account),
    () => false,
  );
  return (
    <Link href="/spotting" className={className}>
      {open ? 'Back to the story' : children}
    </Link>
  );
}

/** Only the drill's own page changes the place. */
const never = () => () => undefined;
