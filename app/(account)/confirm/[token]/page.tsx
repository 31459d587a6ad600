import type { Metadata } from 'next';
import { selectConfirmation } from '#domain/mail/confirmation.ts';
import { database } from '#server/database.ts';
import { confirmAddressByForm } from '#server/people/mail/actions.ts';
import { confirmationWords } from '#server/people/mail/confirmation-words.ts';
import { linkToken } from '#server/requests/request/link-token.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { ActionForm } from '#ui/controls/form.tsx';
import { Link } from '#ui/controls/link.tsx';
import { EnterPage } from '../../_enter/enter-page.tsx';

// The URL holds a secret token. With `no-referrer`, a form without scripts would send no origin, and be refused.
export const metadata: Metadata = { title: 'Confirm your address', referrer: 'same-origin', robots: { index: false } };

export default async function ConfirmPage({ params }: { params: Promise<{ token: string }> }) {
  const actor = await requireActor();
  const token = linkToken((await params).token);
  const state = await selectConfirmation(database(), actor, token);
  const words = state === 'open' ? null : confirmationWords[state];
  return (
    <EnterPage>
      <div aria-live="polite">
        <h1>{words?.what ?? 'Confirm your address'}</h1>
        <p className="mt-1 wrap-anywhere text-ink-2">
          You’re signed in as <bdi className="font-medium text-ink">{actor.email}</bdi>. {words?.advice}
        </p>
      </div>
      {words === null ? (
        <ActionForm look="primary" size="big" action={confirmAddressByForm} hidden={{ token }} act="Confirm address" />
      ) : (
        <p className="flex gap-4">
          <Link href="/">Home</Link>
          <Link href="/settings">Settings</Link>
        </p>
      )}
    </EnterPage>
  );
}
