/** The frames of a launch's steps. */
import type { ReactNode } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import type { Launch } from '#server/entrances/lti/launches.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { WhatJoiningMeans } from '#ui/sharing/what-joining-means.tsx';

export const Narrow = ({ title, children }: { title: string; children: ReactNode }) => (
  <div className="mx-auto flex max-w-[28rem] flex-col gap-4">
    <h1>{visibleText(title)}</h1>
    {children}
  </div>
);

/** A learner's form also joins the cohort, so it stands beside the terms. */
export function Welcome({ launch: { message, course, platform }, children }: { launch: Launch; children: ReactNode }) {
  if (message.role !== 'learner') return <Narrow title="Your account">{children}</Narrow>;
  return (
    <div className="mx-auto grid max-w-[64rem] grid-cols-[minmax(0,1fr)_22rem] gap-x-16 gap-y-8 max-wide:grid-cols-1">
      <div>
        <h1>
          Join <bdi>{visibleText(course!.cohort.name)}</bdi>?
        </h1>
        <p className="mt-1 text-ink-2">
          Your grades will go to <bdi>{platform.name}</bdi>.{' '}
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
}

export const SignedInAs = ({ actor }: { actor: Actor }) => (
  <>
    You’re signed in here as <bdi className="font-medium">{visibleText(actor.name)}</bdi>, <bdi>{actor.email}</bdi>.
  </>
);
