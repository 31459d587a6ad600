import type { ReactNode } from 'react';
import { requireActor } from '#server/requests/session/session.ts';
import { TopBar } from '#ui/shell/top-bar.tsx';

export default async function SubmissionsLayout({ children }: { children: ReactNode }) {
  return (
    <>
      <TopBar person={await requireActor('seated')} />
      {children}
    </>
  );
}
