/** Shows the cohort behind a join code, and what joining means, before the user joins. */
import type { Metadata } from 'next';
import { cache } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { withAnd } from '#contract/text/lists.ts';
import { lookUpJoinCode } from '#server/cohorts/cohort/join-code-lookup.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { WhatJoiningMeans } from '#ui/sharing/what-joining-means.tsx';
import { titled } from '#ui/shell/titled.ts';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { JoinForm } from '../_join/join-form.tsx';
import { Joined } from '../_join/joined.tsx';

interface JoinCodePageProps {
  params: Promise<{ code: string }>;
}

/** Cached so that the title and the page count as one try between them. */
const lookUp = cache(async (code: string) => lookUpJoinCode(await requireActor(), code));

export async function generateMetadata({ params }: JoinCodePageProps): Promise<Metadata> {
  const found = await lookUp((await params).code);
  return titled(found.kind === 'refused' ? 'Join a cohort' : `Join ${found.name}`);
}

export default async function JoinCodePage({ params }: JoinCodePageProps) {
  const actor = await requireActor();
  const found = await lookUp((await params).code);
  return (
    <>
      <TopBar person={actor} />
      <main id="main" tabIndex={-1} className="page outline-none">
        <div className="mx-auto max-w-[36rem]">
          {found.kind === 'refused' ? (
            <>
              <h1>Join a cohort</h1>
              <p className="note mt-4 mb-4" role="alert">
                {found.message}
              </p>
              <Link href="/join" className={buttonClass()}>
                Try another code
              </Link>
            </>
          ) : found.kind === 'member' ? (
            <Joined name={found.name} message={found.message} />
          ) : (
            <JoinForm code={found.code} name={found.name}>
              <h1 className="wrap-anywhere">
                Join <bdi>{visibleText(found.name)}</bdi>?
              </h1>
              {found.instructors.length > 0 && (
                <p className="mt-1 text-ink-2">
                  Taught by <bdi>{visibleText(withAnd(found.instructors))}</bdi>.
                </p>
              )}
              <WhatJoiningMeans />
            </JoinForm>
          )}
        </div>
      </main>
    </>
  );
}
