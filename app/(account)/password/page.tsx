import type { Metadata } from 'next';
import { ownPath, signInPath } from '#contract/account/own-path.ts';
import { commandLine } from '#contract/command/command-line.ts';
import { requestWords } from '#server/people/account/password-links.ts';
import { Link } from '#ui/controls/link.tsx';
import { EnterPage } from '../_enter/enter-page.tsx';
import { RequestPasswordForm } from '../_enter/request-password-form.tsx';

export const metadata: Metadata = { title: 'Forgot your password?' };

type Props = { searchParams: Promise<Record<string, string | string[] | undefined>> };

export default async function RequestPasswordPage({ searchParams }: Props) {
  const { to: asked } = await searchParams;
  const to = ownPath(typeof asked === 'string' ? asked : null);
  return (
    <EnterPage>
      <div>
        <h1>Forgot your password?</h1>
        <p className="mt-1 text-ink-2">{requestWords().before}</p>
      </div>
      <RequestPasswordForm to={to} />
      <p className="text-13">
        <Link href={signInPath(to)}>Back to sign-in</Link>
      </p>
      <p className="border-t border-line pt-4 text-12 text-ink-3">
        If you’re the operator, run this on the server to get your link:
        <code className="mt-1 block wrap-anywhere text-ink-2" translate="no">
          {commandLine('operator', 'reset-password EMAIL')}
        </code>
      </p>
    </EnterPage>
  );
}
