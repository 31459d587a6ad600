import type { Metadata } from 'next';
import { ownPath, signInPath } from '#contract/account/own-path.ts';
import { signOnPath } from '#contract/account/sign-on-path.ts';
import { isProblem, type Problem, problems } from '#server/people/sign-on/problems.ts';
import { optionalActor } from '#server/requests/session/session.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Refusal } from '#ui/controls/refusal.tsx';
import { EnterPage } from '../../_enter/enter-page.tsx';

export const metadata: Metadata = { title: 'Sign-on failed' };

type Props = { searchParams: Promise<Record<string, string | string[] | undefined>> };

/** Trying again would bring the same person back, because the provider remembers them. */
const personal: readonly Problem[] = ['denied', 'outsider', 'unverified', 'removed'];

export default async function SignOnFailedPage({ searchParams }: Props) {
  const [{ why, to: asked }, actor] = await Promise.all([searchParams, optionalActor('open')]);
  const to = ownPath(typeof asked === 'string' ? asked : null);
  const problem = isProblem(why) ? why : 'stale';
  return (
    <EnterPage>
      <h1>Sign-on failed</h1>
      <Refusal message={problems[problem]} />
      <a href={actor ? to : signInPath(to)} className={buttonClass({ look: 'primary', size: 'big' })}>
        {actor ? 'Back to the site' : 'Back to sign-in'}
      </a>
      {actor === null && personal.includes(problem) && (
        <p className="text-13">
          <a href={signOnPath('switch', to)}>Sign in as someone else</a>
        </p>
      )}
    </EnterPage>
  );
}
