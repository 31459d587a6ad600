/** An invitation: who invites whom, what joining means, and how to join with or without an account. */
import type { Metadata } from 'next';
import { headers } from 'next/headers';
import { cache } from 'react';
import { lookUpInvitation } from '#server/cohorts/roster/look-up.ts';
import { addressOf } from '#server/requests/limit/address.ts';
import { optionalActor } from '#server/requests/session/session.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { Brand } from '#ui/shell/brand.tsx';
import { titled } from '#ui/shell/titled.ts';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { Invited } from './_invited/invited.tsx';

interface InvitedPageProps {
  params: Promise<{ code: string }>;
}

/** Cached so that the title and the page count as one try between them. */
const lookUp = cache(async (code: string) =>
  lookUpInvitation(code, await optionalActor(), addressOf((await headers()).get('x-forwarded-for'))),
);

/** The link is a secret, so search engines must not index it and linked pages get no referrer. */
export async function generateMetadata({ params }: InvitedPageProps): Promise<Metadata> {
  const link = await lookUp((await params).code);
  return {
    ...titled('Invitation', link.kind === 'open' ? link.cohort : null),
    robots: { index: false, follow: false, nocache: true },
    referrer: 'no-referrer',
  };
}

export default async function InvitedPage({ params }: InvitedPageProps) {
  const [{ code }, actor] = await Promise.all([params, optionalActor()]);
  const link = await lookUp(code);
  return (
    <>
      {actor ? (
        <TopBar person={actor} />
      ) : (
        <header className="topbar">
          <Brand />
        </header>
      )}
      <main id="main" tabIndex={-1} className="page outline-none">
        {link.kind === 'refused' ? (
          <LinkRefused message={link.message} signedIn={actor !== null} />
        ) : (
          <Invited link={link} code={code} actor={actor} />
        )}
      </main>
    </>
  );
}

/** Explains why a link is not valid, and what to do next. */
function LinkRefused({ message, signedIn }: { message: string; signedIn: boolean }) {
  return (
    <div className="mx-auto max-w-[30rem]">
      <h1>Invitation</h1>
      <p className="note mt-4 mb-4" role="alert">
        {message}
      </p>
      <Link href={signedIn ? '/' : '/sign-in'} className={buttonClass()}>
        {signedIn ? 'Go to katas' : 'Sign in'}
      </Link>
    </div>
  );
}
