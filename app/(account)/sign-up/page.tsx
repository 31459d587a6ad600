import type { Metadata } from 'next';
import { redirect } from 'next/navigation';
import { ownPath } from '#contract/account/own-path.ts';
import { passwordsAreOff } from '#contract/installation/sign-on-settings.ts';
import { signUp } from '#server/people/account/actions.ts';
import { maySignUp } from '#server/people/account/policy.ts';
import { installationIsNew } from '#server/people/account/queries.ts';
import { optionalActor } from '#server/requests/session/session.ts';
import { signUpSetting } from '#server/settings.ts';
import { Link } from '#ui/controls/link.tsx';
import { EnterPage } from '../_enter/enter-page.tsx';
import { NewAccountForm } from '../_enter/new-account-form.tsx';
import { SignOnLink } from '../_enter/sign-on-link.tsx';

export const metadata: Metadata = { title: 'Create an account' };

type Props = { searchParams: Promise<Record<string, string | string[] | undefined>> };

export default async function SignUpPage({ searchParams }: Props) {
  const { to: asked } = await searchParams;
  const to = ownPath(typeof asked === 'string' ? asked : null);
  if (await optionalActor('open')) redirect(to);
  const decision = maySignUp({ isNew: await installationIsNew(), signUp: signUpSetting() });
  return (
    <EnterPage>
      <h1>Create an account</h1>
      {decision.kind === 'allowed' ? (
        <>
          <SignOnLink to={to} />
          {!passwordsAreOff() && <NewAccountForm action={signUp} act="Create account" to={to} />}
        </>
      ) : (
        <p className="note">{decision.message}</p>
      )}
      <p className="text-12 text-ink-3">
        Already have an account?{' '}
        <Link href={`/sign-in${to === '/' ? '' : `?to=${encodeURIComponent(to)}`}`}>Sign in</Link>
      </p>
    </EnterPage>
  );
}
