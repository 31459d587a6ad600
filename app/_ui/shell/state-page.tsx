/** A page with a single message, under a bar that links home. */
import type { ReactNode } from 'react';
import { Brand } from './brand.tsx';

export function StatePage({ children }: { children: ReactNode }) {
  return (
    <>
      <header className="topbar">
        <Brand />
      </header>
      <main id="main" className="page">
        <div className="mx-auto mt-[12vh] max-w-[30rem]">{children}</div>
      </main>
    </>
  );
}
