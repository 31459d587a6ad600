/** The frame of a cohort's plain pages. */
import type { ComponentProps, ReactNode } from 'react';
import type { Actor } from '#server/requests/session/actor.ts';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { SubpageHead } from './subpage-head.tsx';

type SubpageProps = ComponentProps<typeof SubpageHead> & { actor: Actor; children: ReactNode };

export const Subpage = ({ actor, children, ...head }: SubpageProps) => (
  <>
    <TopBar person={actor} />
    <main id="main" tabIndex={-1} className="page outline-none">
      <SubpageHead {...head} />
      {children}
    </main>
  </>
);
