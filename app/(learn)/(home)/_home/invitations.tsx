/** Offers a rostered person their invitations. Each leads to the page that states the terms, and joins nothing yet. */
import { visibleText } from '#content/words/visible-text.ts';
import { listOwnInvitations } from '#server/cohorts/roster/own-invitations.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';

export async function Invitations({ actor }: { actor: Actor }) {
  const invitations = await listOwnInvitations(actor);
  if (invitations.length === 0) return null;
  return (
    <section aria-label="Invitations" className="mt-4 grid grid-cols-1 gap-2">
      {invitations.map(({ cohort, code }) => (
        <p key={code} className="note flex-wrap items-center justify-between bg-ai-soft">
          <span className="min-w-0 text-14 wrap-anywhere">
            You’re invited to join{' '}
            <b>
              <bdi>{visibleText(cohort)}</bdi>
            </b>
            .
          </span>
          <Link href={`/invited/${code}`} className={buttonClass()}>
            See invitation
          </Link>
        </p>
      ))}
    </section>
  );
}
