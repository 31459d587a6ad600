/** Shows an open invitation before the user joins. */
import { visibleText } from '#content/words/visible-text.ts';
import { withAnd } from '#contract/text/lists.ts';
import type { OpenedLink } from '#server/cohorts/roster/look-up.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { JoinLayout } from '#ui/sharing/join-layout.tsx';
import { JoinAsNew } from './join-as-new.tsx';
import { JoinAs } from './join-as.tsx';

interface InvitedProps {
  link: Extract<OpenedLink, { kind: 'open' }>;
  code: string;
  actor: Actor | null;
}

export function Invited({ link: { cohort, instructors, name, email }, code, actor }: InvitedProps) {
  const title = (
    <>
      Invitation to <bdi>{visibleText(cohort)}</bdi>
    </>
  );
  const from = instructors.length > 0 && (
    <>
      , from <bdi>{visibleText(withAnd(instructors))}</bdi>
    </>
  );
  const lead = (
    <>
      For <bdi>{visibleText(name)}</bdi>
      {from}.
    </>
  );
  return (
    <JoinLayout title={title} lead={lead}>
      {actor ? (
        <JoinAs
          code={code}
          signedIn={{ name: visibleText(actor.name), email: visibleText(actor.email) }}
          invited={{ name: visibleText(name), email: visibleText(email) }}
        />
      ) : (
        <JoinAsNew code={code} known={{ name, email }} />
      )}
    </JoinLayout>
  );
}
