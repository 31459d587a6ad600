/** A person's first sign-on: they create an account, or link the one that they have. */
import type { Metadata } from 'next';
import { redirect } from 'next/navigation';
import { visibleText } from '#content/words/visible-text.ts';
import { selectPasswordLink } from '#domain/account/password-link.ts';
import { database } from '#server/database.ts';
import { linkSignOn, signUpBySignOn } from '#server/people/sign-on/actions.ts';
import { type Arrival, thisArrival } from '#server/people/sign-on/cookies.ts';
import { mayHaveNewAccount } from '#server/people/sign-on/new-account.ts';
import { problemPath } from '#server/people/sign-on/problems.ts';
import { optionalActor } from '#server/requests/session/session.ts';
import { EmailField, PasswordField } from '#ui/controls/field.tsx';
import { ActionForm } from '#ui/controls/form.tsx';
import { Link } from '#ui/controls/link.tsx';
import { ArrivedAs } from '../../_enter/arrived-as.tsx';
import { EnterPage } from '../../_enter/enter-page.tsx';

export const metadata: Metadata = { title: 'Your account' };

type Props = { searchParams: Promise<Record<string, string | string[] | undefined>> };

const formOf = ({ id }: Arrival) => ({ look: 'primary', size: 'big', hidden: { arrival: id } }) as const;

export default async function ArrivalPage({ searchParams }: Props) {
  const [{ link }, arrival, actor] = await Promise.all([searchParams, thisArrival(), optionalActor('open')]);
  if (arrival === null) redirect(actor ? '/' : problemPath('stale'));
  const decision = link !== undefined || arrival.purpose === 'link' ? null : await mayHaveNewAccount(arrival.person);
  if (decision?.kind === 'allowed')
    return (
      <EnterPage>
        <h1>Create your account</h1>
        <ArrivedAs arrival={arrival} />
        <ActionForm {...formOf(arrival)} action={signUpBySignOn} act="Create account" />
        <p className="text-13">
          Worked here before? <Link href="/sign-on/account?link=1">Link your account</Link> to keep your work.
        </p>
      </EnterPage>
    );
  const email = actor?.email ?? arrival.person.email ?? '';
  return (
    <EnterPage>
      <h1>Link your account</h1>
      <ArrivedAs arrival={arrival} />
      {decision && <p className="note">{decision.message}</p>}
      {arrival.reset ? (
        <ByResetLink arrival={arrival} token={arrival.reset} />
      ) : (
        <>
          <ActionForm {...formOf(arrival)} action={linkSignOn} act="Link account" typed={['email']}>
            <EmailField label="Email" name="email" autoComplete="username" required defaultValue={email} />
            <PasswordField
              label="Password"
              name="password"
              autoComplete="current-password"
              required
              hint="The one that you chose for Quorum Dojo."
            />
          </ActionForm>
          <p className="text-13">
            <Link href={`/password?to=${encodeURIComponent(arrival.to)}`}>Forgot your password?</Link>
          </p>
        </>
      )}
    </EnterPage>
  );
}

async function ByResetLink({ arrival, token }: { arrival: Arrival; token: string }) {
  const link = await selectPasswordLink(database(), token);
  if (link.kind !== 'open') redirect(`/password/${token}`);
  return (
    <>
      <p className="wrap-anywhere">
        This sign-on will open the account of <bdi className="font-medium">{visibleText(link.name)}</bdi>,{' '}
        <bdi>{link.email}</bdi>. If that isn’t yours, close this page and tell the operator.
      </p>
      <ActionForm {...formOf(arrival)} action={linkSignOn} act="Link account" />
    </>
  );
}
