/** Where an operator decides on an erasure, and afterwards sees which backups still hold the person. */
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { selectOptionalCase } from '#server/people/erasure/queries.ts';
import { requireOperator } from '#server/requests/session/session.ts';
import { Link } from '#ui/controls/link.tsx';
import { Told } from '#ui/controls/told.tsx';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { Moment } from '#ui/time/moment.tsx';
import { CandidateSheet } from './_erasure/candidate-sheet.tsx';
import { Copies } from './_erasure/copies.tsx';

/** Without the name, which would stay in the browser's history. */
export const metadata: Metadata = { title: 'Erasure' };

export default async function ErasurePage({ params }: { params: Promise<{ account: string }> }) {
  const actor = await requireOperator();
  const { account } = await params;
  const found = await selectOptionalCase(actor, account);
  if (found === null) notFound();
  return (
    <>
      <TopBar person={actor} />
      <main id="main" tabIndex={-1} className="page max-w-[52rem] wrap-anywhere outline-none">
        <Link href="/people" className="text-13">
          All people
        </Link>
        {found.kind === 'present' ? (
          <CandidateSheet id={account} {...found} />
        ) : (
          <>
            <h1 className="mt-2">Account erased</h1>
            <p className="my-1 text-ink-2">
              {account}, <Moment ms={found.erasedAt.getTime()} />
            </p>
            <Told outcome={{ message: 'The site keeps only ids. It hasn’t told the person, so tell them yourself.' }} />
            <Copies copies={found.copies} />
          </>
        )}
      </main>
    </>
  );
}
