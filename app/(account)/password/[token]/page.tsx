import type { Metadata } from 'next';
import { visibleText } from '#content/words/visible-text.ts';
import { mayUsePassword, signOnSettings } from '#contract/installation/sign-on-settings.ts';
import { selectPasswordLink } from '#domain/account/password-link.ts';
import { database } from '#server/database.ts';
import { mailsLinks, shutLinkWords } from '#server/people/account/password-links.ts';
import { isLinked } from '#server/people/sign-on/identities.ts';
import { linkToken } from '#server/requests/request/link-token.ts';
import { optionalActor } from '#server/requests/session/session.ts';
import { Link } from '#ui/controls/link.tsx';
import { EnterPage } from '../../_enter/enter-page.tsx';
import { NewPasswordForm } from '../../_enter/new-password-form.tsx';
import { SignOnLink } from '../../_enter/sign-on-link.tsx';
import { untilInWords } from '../../_enter/until-in-words.ts';

// The URL holds a secret token, so no other site may learn it.
export const metadata: Metadata = { title: 'New password', referrer: 'no-referrer', robots: { index: false } };

type Props = { params: Promise<{ token: string }> };

export default async function PasswordLinkPage({ params }: Props) {
  const token = linkToken((await params).token);
  const link = await selectPasswordLink(database(), token);
  if (link.kind !== 'open') return <Shut {...shutLinkWords(link.kind)} />;
  const actor = await optionalActor('open');
  const byPassword = mayUsePassword(link);
  const signOn = signOnSettings();
  const unlinks = byPassword && signOn !== null && (await isLinked(link.accountId, signOn.issuer));
  return (
    <EnterPage>
      <div>
        <h1>{byPassword ? 'Choose a new password' : 'Link your account'}</h1>
        <p className="mt-1 wrap-anywhere text-ink-2">
          For <bdi className="font-medium text-ink">{visibleText(link.name)}</bdi>, <bdi>{link.email}</bdi>. If this
          isn’t you, close this page and tell the operator.
        </p>
      </div>
      {actor !== null && actor.id !== link.accountId && (
        <p className="note note-ochre">
          <span>
            You’re signed in as <bdi>{visibleText(actor.name)}</bdi>. {byPassword ? 'Setting the password' : 'Linking'}{' '}
            will sign you in as <bdi>{visibleText(link.name)}</bdi> instead.
          </span>
        </p>
      )}
      {unlinks && (
        <p className="note">This also unlinks your account from {signOn.name}. You can link it again in Settings.</p>
      )}
      {byPassword ? <NewPasswordForm token={token} email={link.email} /> : <SignOnLink to="/" reset={token} />}
      <p className="text-12 text-ink-3">
        You’ll be signed out everywhere else. This link works once and expires in {untilInWords(link.expiresAt)}.
      </p>
    </EnterPage>
  );
}

function Shut({ what, advice }: { what: string; advice: string }) {
  return (
    <EnterPage>
      <h1>{what}</h1>
      <p className="text-ink-2">{advice}</p>
      <p className="flex gap-4">
        {mailsLinks() && <Link href="/password">Request reset link</Link>}
        <Link href="/sign-in">Sign in</Link>
      </p>
    </EnterPage>
  );
}
