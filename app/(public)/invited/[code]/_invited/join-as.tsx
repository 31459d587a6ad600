/** Joins as the signed-in user, who may not be the invited person. */
import { joinByLink } from '#server/cohorts/roster/join-actions.ts';
import { ActionForm } from '#ui/controls/form.tsx';
import { SignedInAs } from '#ui/shell/signed-in-as.tsx';
import { SwitchAccount } from '#ui/shell/switch-account.tsx';

interface Person {
  name: string;
  email: string;
}

/**
 * `invited`: the link's addressee. `signedIn` may be the same person with another email, or someone who was passed the
 * link.
 */
export function JoinAs({ code, signedIn, invited }: { code: string; signedIn: Person; invited: Person }) {
  return (
    <>
      <h2>Join with your account</h2>
      <SignedInAs actor={signedIn} />
      {signedIn.email !== invited.email && (
        <p className="note note-ochre wrap-anywhere">
          <span>
            This link belongs to <bdi>{invited.name}</bdi>, <bdi>{invited.email}</bdi>. It works once, so use it only if
            that’s you.
          </span>
        </p>
      )}
      <ActionForm action={joinByLink} act="Join cohort" look="primary" size="big" hidden={{ token: code }} />
      <SwitchAccount back={`/invited/${code}`} />
    </>
  );
}
