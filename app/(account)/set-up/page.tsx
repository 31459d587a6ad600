import type { Metadata } from 'next';
import { setUp } from '#server/people/account/actions.ts';
import { selectOptionalSetUpLink } from '#server/people/account/queries.ts';
import { installationStatus } from '#server/summaries/installation/queries.ts';
import { Link } from '#ui/controls/link.tsx';
import { EnterPage } from '../_enter/enter-page.tsx';
import { InstallationList } from '../_enter/installation-list.tsx';
import { NewAccountForm } from '../_enter/new-account-form.tsx';
import { untilInWords } from '../_enter/until-in-words.ts';

// The URL holds a secret token, so no other site may learn it.
export const metadata: Metadata = { title: 'Set up', referrer: 'no-referrer', robots: { index: false } };

type Props = { searchParams: Promise<Record<string, string | string[] | undefined>> };

export default async function SetUpPage({ searchParams }: Props) {
  const { token } = await searchParams;
  const link = typeof token === 'string' ? await selectOptionalSetUpLink(token) : null;
  if (!link || typeof token !== 'string') return <Spent />;
  return (
    <EnterPage foot={<InstallationList status={await installationStatus()} />}>
      <div>
        <h1>Set up this dojo</h1>
        <p className="mt-1 text-ink-2">
          There are no accounts yet. With the first one you can learn, teach and manage the site.
        </p>
      </div>
      <NewAccountForm action={setUp} act="Create first account" to="/" token={token} />
      <p className="text-12 text-ink-3">
        This set-up link, printed when the server started, works once and expires in {untilInWords(link.expiresAt)}.
      </p>
    </EnterPage>
  );
}

function Spent() {
  return (
    <EnterPage>
      <h1>This link is no longer valid</h1>
      <p className="text-ink-2">
        A set-up link creates only the first account, and expires if it isn’t used. If no account exists yet, restart
        the server to get a new link.
      </p>
      <p>
        <Link href="/sign-in">Sign in</Link>
      </p>
    </EnterPage>
  );
}
