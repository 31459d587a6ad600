import type { ReactNode } from 'react';
import { requireActor } from '#server/requests/session/session.ts';
import { TopBar } from '#ui/shell/top-bar.tsx';

export default async function AttemptsLayout({ children }: { children: ReactNode }) {
  return (
    <>
      <TopBar person={await requireActor()} />
      {children}
    </>
  );
}
