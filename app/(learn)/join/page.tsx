/** For a user who has a join code but no link. */
import type { Metadata } from 'next';
import { redirect } from 'next/navigation';
import { pathOfCode } from '#domain/cohort/typed-code.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { CodeField } from './_join/code-field.tsx';

export const metadata: Metadata = { title: 'Join a cohort' };

export default async function JoinPage({ searchParams }: { searchParams: Promise<{ code?: string | string[] }> }) {
  const { code } = await searchParams;
  if (typeof code === 'string') redirect(pathOfCode(code));
  const actor = await requireActor();
  return (
    <>
      <TopBar person={actor} />
      <main id="main" tabIndex={-1} className="page outline-none">
        <div className="mx-auto max-w-[30rem]">
          <h1>Join a cohort</h1>
          <p className="mt-1 mb-5 text-ink-2">Enter the join code or paste the link from your instructor.</p>
          <CodeField />
        </div>
      </main>
    </>
  );
}
