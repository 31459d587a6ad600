import type { ReactNode } from 'react';
import { requireActor } from '#server/requests/session/session.ts';
import { TopBar } from '#ui/shell/top-bar.tsx';

export default async function ConceptsLayout({ children }: { children: ReactNode }) {
  return (
    <>
      <TopBar person={await requireActor()} />
      {children}
    </>
  );
}
