/** The frames of a launch's steps. */
import type { ReactNode } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import type { Launch } from '#server/entrances/lti/launches.ts';
import { JoinLayout } from '#ui/sharing/join-layout.tsx';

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
    <JoinLayout title={`Join ${visibleText(course!.cohort.name)}?`} lead={`Your grades will go to ${platform.name}.`}>
      {children}
    </JoinLayout>
  );
}
