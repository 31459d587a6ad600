/** What joining means, beside the form that joins. */
import type { ReactNode } from 'react';
import { WhatJoiningMeans } from './what-joining-means.tsx';

export const JoinLayout = ({ title, lead, children }: Record<'title' | 'lead' | 'children', ReactNode>) => (
  <div className="mx-auto grid max-w-[64rem] grid-cols-[minmax(0,1fr)_22rem] gap-x-16 gap-y-8 max-wide:grid-cols-1">
    <div>
      <h1 className="wrap-anywhere">{title}</h1>
      <p className="mt-1 text-ink-2">
        {lead}{' '}
        <a href="#join" className="wide:hidden">
          Skip to the form
        </a>
      </p>
      <WhatJoiningMeans />
    </div>
    <section
      id="join"
      aria-label="Join"
      className="flex flex-col gap-4 self-start rounded-2 border border-line bg-panel p-6 max-wide:p-4"
    >
      {children}
    </section>
  </div>
);
