import type { ReactNode } from 'react';
import { requireActor } from '../_server/account/session.ts';
import { selectTeaching } from '../_server/review/teaching.ts';
import { SignedIn } from '../_ui/shell/signed-in.tsx';

/**
 * Checks the session before anything is sent, so that a visitor is redirected without first seeing an empty page. Every
 * page checks again.
 */
export default async function LearnLayout({ children }: { children: ReactNode }) {
  const actor = await requireActor();
  return (
    <SignedIn operator={actor.operator} teaching={await selectTeaching(actor)}>
      {children}
    </SignedIn>
  );
}
