import type { Metadata } from 'next';
import { redirect } from 'next/navigation';
import { ownPath, signInPath } from '#contract/account/own-path.ts';
import { passwordsAreOff } from '#contract/installation/sign-on-settings.ts';
import { selectOptionalDemo, installationIsNew } from '#server/people/account/queries.ts';
import { listUsedPlatforms } from '#server/people/platform/platforms.ts';
import { optionalActor } from '#server/requests/session/session.ts';
import { signUpSetting } from '#server/settings.ts';
import { Link } from '#ui/controls/link.tsx';
import { EnterPage } from '../_enter/enter-page.tsx';
import { SignInForm } from '../_enter/sign-in-form.tsx';
import { SignOnLink } from '../_enter/sign-on-link.tsx';
import { WayIn } from '../_enter/way-in.tsx';

export const metadata: Metadata = { title: 'Sign in' };

type Props = { searchParams: Promise<Record<string, string | string[] | undefined>> };

export default async function SignInPage({ searchParams }: Props) {
  const { to: asked, as } = await searchParams;
  const to = ownPath(typeof asked === 'string' ? asked : null);
  if (await optionalActor('open')) redirect(to);
  const [isNew, demo, platforms] = await Promise.all([installationIsNew(), selectOptionalDemo(), listUsedPlatforms()]);
  const fromPlatform = platforms.length > 0 && !to.startsWith('/lti/') && (
    <p className="note">If your course is in {platforms.join(' or ')}, its links there sign you in.</p>
  );
  if (passwordsAreOff())
    return (
      <EnterPage>
        {as === 'operator' ? (
          <>
            <h1>Sign in as an operator</h1>
            <SignInForm to={to} />
            <p className="flex justify-between gap-4 text-13">
              <Link href={signInPath(to)}>Back to sign-in</Link>
              <Link href={`/password?to=${encodeURIComponent(to)}`}>Forgot your password?</Link>
            </p>
          </>
        ) : (
          <>
            <h1>Sign in</h1>
            <WayIn isNew={isNew} demo={null} />
            {fromPlatform}
            {!isNew && <SignOnLink to={to} />}
            <p className="text-12 text-ink-3">
              <Link href={`/sign-in?as=operator&to=${encodeURIComponent(to)}`}>Sign in as an operator</Link>
            </p>
          </>
        )}
      </EnterPage>
    );
  return (
    <EnterPage>
      <h1>Sign in</h1>
      <WayIn isNew={isNew} demo={demo} />
      {fromPlatform}
      {!isNew && <SignOnLink to={to} />}
      <SignInForm to={to} />
      {!isNew && (
        <p className="text-13">
          <Link href={`/password${to === '/' ? '' : `?to=${encodeURIComponent(to)}`}`}>Forgot your password?</Link>
        </p>
      )}
      {!isNew && (
        <p className="text-12 text-ink-3">
          {signUpSetting() === 'open' ? (
            <>
              New here?{' '}
              <Link href={`/sign-up${to === '/' ? '' : `?to=${encodeURIComponent(to)}`}`}>Create an account</Link>
            </>
          ) : (
            'Sign-up is closed. Ask your instructor for an invitation link.'
          )}
        </p>
      )}
    </EnterPage>
  );
}
