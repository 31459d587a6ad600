/** The steps that give a person an account, and a learner their place in the cohort. */
import { ProofField, WithWaysIn } from '#app/(account)/settings/proof-field.tsx';
import { signInPath } from '#contract/account/own-path.ts';
import { joinByLaunch, linkAccountByLaunch, signUpByLaunch } from '#server/entrances/lti/actions.ts';
import { type Launch, signedInSince } from '#server/entrances/lti/launches.ts';
import { ownWaysIn } from '#server/people/account/proof.ts';
import { isNamed } from '#server/people/sign-on/person.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { EmailField, Field } from '#ui/controls/field.tsx';
import { ActionForm } from '#ui/controls/form.tsx';
import { SignedInAs } from '#ui/shell/signed-in-as.tsx';
import { SwitchAccount } from '#ui/shell/switch-account.tsx';
import { Narrow, Welcome } from './layouts.tsx';

const formOf = ({ id }: Launch) => ({ look: 'primary', size: 'big', hidden: { launch: id } }) as const;

const labelOf = ({ message }: Launch, act: string): string => (message.role === 'learner' ? `${act} and join` : act);

export function CreateAccount({ launch }: { launch: Launch }) {
  const { person } = launch.message;
  const name = isNamed(person) ? person.name : '';
  const act = labelOf(launch, 'Create account');
  return (
    <Welcome launch={launch}>
      <ActionForm action={signUpByLaunch} {...formOf(launch)} act={act} typed={['name', 'email']}>
        <Field label="Name" name="name" autoComplete="name" required defaultValue={name} />
        <EmailField label="Email" name="email" required defaultValue={person.email ?? ''} readOnly={!!person.email} />
      </ActionForm>
      <p className="text-13">
        Worked here before? <a href={signInPath(`/lti/${launch.id}`)}>Sign in</a> to keep your work.
      </p>
    </Welcome>
  );
}

export async function LinkAccount({ launch, actor }: { launch: Launch; actor: Actor }) {
  const { name, email } = launch.message.person;
  return (
    <Welcome launch={launch}>
      <SignedInAs actor={actor} />
      <p className="note note-ochre">
        This lets {email ? `${name} (${email})` : 'the person who clicked the link'} open that account from{' '}
        {launch.platform.name}. Continue only if both are you.
      </p>
      <ActionForm action={linkAccountByLaunch} {...formOf(launch)} act={labelOf(launch, 'Link account')}>
        {!(await signedInSince(launch, actor)) && (
          <WithWaysIn ways={await ownWaysIn(actor.id)}>
            <ProofField back={`/lti/${launch.id}`} />
          </WithWaysIn>
        )}
      </ActionForm>
      <SwitchAccount back={`/lti/${launch.id}`} />
    </Welcome>
  );
}

export const Join = ({ launch, actor }: { launch: Launch; actor: Actor }) => (
  <Welcome launch={launch}>
    <SignedInAs actor={actor} />
    <ActionForm action={joinByLaunch} {...formOf(launch)} act="Join cohort" />
  </Welcome>
);

export const SignInFirst = ({ launch, actor, why }: { launch: Launch; actor: Actor | null; why: string }) => (
  <Narrow title="Sign in to continue">
    <p>{why}</p>
    {actor && <SignedInAs actor={actor} />}
    {actor ? (
      <SwitchAccount back={`/lti/${launch.id}`} />
    ) : (
      <a href={signInPath(`/lti/${launch.id}`)} className={buttonClass({ look: 'primary', size: 'big' })}>
        Sign in
      </a>
    )}
  </Narrow>
);
