/** The frame of a cohort's pages. */
import type { ComponentProps, ReactNode } from 'react';
import type { Actor } from '#server/requests/session/actor.ts';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { SubpageHead } from './subpage-head.tsx';

interface PageProps {
  actor: Actor;
  className?: string;
  children: ReactNode;
}

export const Page = ({ actor, className = '', children }: PageProps) => (
  <>
    <TopBar person={actor} />
    <main id="main" tabIndex={-1} className={`page outline-none ${className}`}>
      {children}
    </main>
  </>
);

/** A plain page, under a link back to its cohort. */
export const Subpage = ({ actor, children, ...head }: PageProps & ComponentProps<typeof SubpageHead>) => (
  <Page actor={actor}>
    <SubpageHead {...head} />
    {children}
  </Page>
);
