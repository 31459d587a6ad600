import { headers } from 'next/headers';
import type { ReactNode } from 'react';
import { ownPathHeader } from '#contract/site/site-process.ts';
import { listOpenKatas } from '#server/cohorts/kata/select-katas.ts';
import { optionalActor, requireActor } from '#server/requests/session/session.ts';
import { selectTeaching } from '#server/work/review/teaching.ts';
import { SignedIn } from '#ui/shell/signed-in.tsx';

/**
 * Checks the session before anything is sent, so that a visitor is redirected without first seeing an empty page. Every
 * page checks again. Only the root opens without a session, as the front door.
 */
export default async function LearnLayout({ children }: { children: ReactNode }) {
  const isRoot = (await headers()).get(ownPathHeader)?.split('?')[0] === '/';
  if (isRoot && (await optionalActor()) === null) return children;
  const actor = await requireActor('seated');
  return (
    <SignedIn
      katas={await listOpenKatas(actor)}
      operator={actor.operator}
      teaching={await selectTeaching(actor)}
      examinee={actor.seat ? actor.name : null}
    >
      {children}
    </SignedIn>
  );
}
