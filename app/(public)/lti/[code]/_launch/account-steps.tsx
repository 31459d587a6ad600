/** The steps that give a person an account, and a learner their place in the cohort. */
import { ProofField, WithWaysIn } from '#app/(account)/settings/proof-field.tsx';
import { signInPath } from '#contract/account/own-path.ts';
import { joinByLaunch, linkAccountByLaunch, signUpByLaunch } from '#server/entrances/lti/actions.ts';
import { freeEmailOf, signedInSince } from '#server/entrances/lti/first-account.ts';
import type { Launch } from '#server/entrances/lti/launches.ts';
import { ownWaysIn } from '#server/people/account/proof.ts';
import { isNamed } from '#server/people/sign-on/person.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { EmailField, Field } from '#ui/controls/field.tsx';
import { Fold } from '#ui/controls/fold.tsx';
import { TermsField } from '#ui/sharing/terms-field.tsx';
import { LaunchForm, SignOut } from './launch-form.tsx';
import { Narrow, SignedInAs, Welcome } from './layouts.tsx';

const labelOf = ({ message }: Launch, act: string): string => (message.role === 'learner' ? `${act} and join` : act);

const SignIn = ({ launch, isMain }: { launch: Launch; isMain?: boolean }) => (
  <a
    href={signInPath(`/lti/${launch.id}`)}
    className={isMain ? buttonClass({ look: 'primary', size: 'big' }) : undefined}
  >
    Sign in
  </a>
);

export async function CreateAccount({ launch }: { launch: Launch }) {
  const { person } = launch.message;
  const email = await freeEmailOf(launch);
  const form = (
    <LaunchForm action={signUpByLaunch} launch={launch.id} act={labelOf(launch, 'Create account')}>
      <TermsField />
      <Field label="Name" name="name" autoComplete="name" required defaultValue={isNamed(person) ? person.name : ''} />
      <EmailField
        label="Email"
        name="email"
        autoComplete="email"
        required
        defaultValue={email ?? ''}
        readOnly={!!email}
      />
    </LaunchForm>
  );
  if (email === person.email)
    return (
      <Welcome launch={launch}>
        {form}
        <p className="text-13">
          Worked here before? <SignIn launch={launch} /> to keep your work.
        </p>
      </Welcome>
    );
  return (
    <Welcome launch={launch}>
      <p>
        An account here already has the address <bdi>{person.email}</bdi>. If it’s yours, sign in to continue.
      </p>
      <SignIn launch={launch} isMain />
      <Fold title="It isn’t mine">
        <div className="pb-4">{form}</div>
      </Fold>
    </Welcome>
  );
}

export async function LinkAccount({ launch, actor }: { launch: Launch; actor: Actor }) {
  return (
    <Welcome launch={launch}>
      <p>
        <SignedInAs actor={actor} /> From now on, <bdi>{launch.platform.name}</bdi> will open this account.
      </p>
      <LaunchForm action={linkAccountByLaunch} launch={launch.id} act={labelOf(launch, 'Link account')}>
        <TermsField />
        {!(await signedInSince(launch, actor)) && (
          <WithWaysIn ways={await ownWaysIn(actor.id)}>
            <ProofField back={`/lti/${launch.id}`} />
          </WithWaysIn>
        )}
      </LaunchForm>
      <SignOut launch={launch.id} />
    </Welcome>
  );
}

export const Join = ({ launch, actor }: { launch: Launch; actor: Actor }) => (
  <Welcome launch={launch}>
    <p>
      <SignedInAs actor={actor} />
    </p>
    <LaunchForm action={joinByLaunch} launch={launch.id} act="Join cohort">
      <TermsField />
    </LaunchForm>
  </Welcome>
);

export const SignInFirst = ({
  launch,
  actor,
  operator,
}: {
  launch: Launch;
  actor: Actor | null;
  operator: boolean;
}) => (
  <Narrow title="Sign in to continue">
    <p>
      {operator ? 'A platform never signs an operator in.' : 'Your password has changed, so sign in once more.'}{' '}
      {actor && <SignedInAs actor={actor} />}
    </p>
    {actor ? <SignOut launch={launch.id} /> : <SignIn launch={launch} isMain />}
  </Narrow>
);
