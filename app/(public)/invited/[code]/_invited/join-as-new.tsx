/** Creates an account and joins, with a password or through the provider. */
import { ArrivedAs } from '#app/(account)/_enter/arrived-as.tsx';
import { NewAccountForm } from '#app/(account)/_enter/new-account-form.tsx';
import { SignOnLink } from '#app/(account)/_enter/sign-on-link.tsx';
import { signInPath } from '#contract/account/own-path.ts';
import { passwordsAreOff } from '#contract/installation/sign-on-settings.ts';
import { signOnByLink, signUpByLink } from '#server/cohorts/roster/join-actions.ts';
import { type Arrival, thisArrival } from '#server/people/sign-on/cookies.ts';
import { mayHaveNewAccount } from '#server/people/sign-on/new-account.ts';
import { asInvited } from '#server/people/sign-on/person.ts';
import { ActionForm } from '#ui/controls/form.tsx';
import { Link } from '#ui/controls/link.tsx';

interface JoinProps {
  code: string;
  known: { name: string; email: string };
}

export async function JoinAsNew({ code, known }: JoinProps) {
  const here = `/invited/${code}`;
  const arrival = await thisArrival();
  if (arrival?.to === here) return <JoinArrived code={code} known={known} arrival={arrival} />;
  if (passwordsAreOff())
    return (
      <>
        <h2>Sign in to join</h2>
        <SignOnLink to={here} />
      </>
    );
  return (
    <>
      <h2>Create your account</h2>
      <SignOnLink to={here} />
      <NewAccountForm action={signUpByLink} act="Join cohort" to="/" token={code} known={known} />
      <p className="text-13">
        <Link href={signInPath(here)}>I have an account</Link>
      </p>
    </>
  );
}

async function JoinArrived({ code, known, arrival }: JoinProps & { arrival: Arrival }) {
  const decision = await mayHaveNewAccount(arrival.person, { invited: true });
  return (
    <>
      <h2>Create your account</h2>
      <ArrivedAs arrival={{ ...arrival, person: asInvited(arrival.person, known) }} />
      {decision.kind === 'allowed' ? (
        <ActionForm
          look="primary"
          size="big"
          action={signOnByLink}
          act="Join cohort"
          hidden={{ arrival: arrival.id, token: code }}
        />
      ) : (
        <p className="note">{decision.message}</p>
      )}
      <p className="text-13">
        Worked here before? <Link href="/sign-on/account?link=1">Link your account</Link> to keep your work.
      </p>
    </>
  );
}
