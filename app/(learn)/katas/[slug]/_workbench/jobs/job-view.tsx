'use client';
/** Shows a job in one of four states, all in the same place: none yet, in progress, refused or finished. */
import type { ReactNode } from 'react';
import type { RunState, SubmissionState } from '#contract/job/progress.ts';
import { Button } from '#ui/controls/button.tsx';
import { RefusalText } from '#ui/controls/refusal-text.tsx';
import type { Job, Followed, Subject } from '#ui/job/job.ts';
import type { LineLinks } from '#ui/verdict/ending-view.tsx';
import { JobProgress } from '#ui/verdict/job-progress.tsx';

type SubjectLinks = LineLinks & { edited: number };
export type LinksOf = (subject: Subject) => SubjectLinks;

interface JobViewProps<State extends SubmissionState | RunState> {
  job: Job<State>;
  linksOf: LinksOf;
  empty?: string;
  /** What to show until the server has the job. A run may never go there. */
  first: 'sending' | 'playing';
  onAgain(): void;
  render(followed: Followed<State>, links: SubjectLinks): ReactNode;
}

export function JobView<State extends SubmissionState | RunState>(props: JobViewProps<State>) {
  const { job, linksOf, empty, first, onAgain, render } = props;
  const { followed, sending } = job;
  const trouble = troubleOf(sending);
  return (
    <>
      {trouble !== null && (
        <div className={`note mb-4 ${sending.kind === 'reconnected' ? '' : 'note-ochre'}`} role="alert">
          <span>
            <RefusalText message={trouble} />
            <br />
            <Button className="mt-2" onClick={onAgain}>
              Try again
            </Button>
          </span>
        </div>
      )}
      {sending.kind === 'sending' ? (
        <JobProgress progress={{ kind: first }} connection="live" />
      ) : followed === null ? (
        sending.kind === 'idle' && <p className="max-w-[42ch] text-13 text-ink-2">{empty}</p>
      ) : followed.state.kind === 'done' ? (
        render(followed, linksOf(followed.subject))
      ) : (
        <JobProgress progress={followed.state} connection={followed.connection} />
      )}
    </>
  );
}

function troubleOf(sending: Job<SubmissionState | RunState>['sending']): string | null {
  switch (sending.kind) {
    case 'idle':
    case 'sending':
      return null;
    case 'unsent':
      return sending.message;
    case 'unreachable':
      return 'Couldn’t reach the server. Your code is kept in this browser, so nothing is lost.';
    case 'reconnected':
      return 'You’re back online. Your code hasn’t been sent to the judge yet.';
  }
}
