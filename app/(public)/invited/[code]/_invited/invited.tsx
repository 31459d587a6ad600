/** Shows an open invitation before the user joins. */
import { visibleText } from '#content/words/visible-text.ts';
import type { OpenedLink } from '#server/cohorts/roster/look-up.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { WhatJoiningMeans } from '#ui/sharing/what-joining-means.tsx';
import { JoinAsNew } from './join-as-new.tsx';
import { JoinAs } from './join-as.tsx';

interface InvitedProps {
  link: Extract<OpenedLink, { kind: 'open' }>;
  code: string;
  actor: Actor | null;
}

const listed = new Intl.ListFormat('en-GB');

export function Invited({ link: { cohort, instructors, name, email }, code, actor }: InvitedProps) {
  return (
    <div className="mx-auto grid max-w-[64rem] grid-cols-[minmax(0,1fr)_22rem] gap-x-16 gap-y-8 max-wide:grid-cols-1">
      <div>
        <h1 className="wrap-anywhere">
          Invitation to <bdi>{visibleText(cohort)}</bdi>
        </h1>
        <p className="mt-1 text-ink-2">
          For <bdi>{visibleText(name)}</bdi>
          {instructors.length > 0 && (
            <>
              , from <bdi>{visibleText(listed.format(instructors))}</bdi>
            </>
          )}
          .{' '}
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
        {actor ? (
          <JoinAs
            code={code}
            signedIn={{ name: visibleText(actor.name), email: visibleText(actor.email) }}
            invited={{ name: visibleText(name), email: visibleText(email) }}
          />
        ) : (
          <JoinAsNew code={code} known={{ name, email }} />
        )}
      </section>
    </div>
  );
}
