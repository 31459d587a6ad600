/** The message in place of an empty queue. */
import type { ReactNode } from 'react';
import { EmptyRing } from '#ui/signs/empty-ring.tsx';

export function NothingWaits({ title, children }: { title: string; children: ReactNode }) {
  return (
    <div className="mx-auto mt-[12vh] flex max-w-[30rem] items-start gap-5">
      <EmptyRing />
      <div className="min-w-0 flex-1">
        <h1 className="text-20 tracking-normal">{title}</h1>
        {children}
      </div>
    </div>
  );
}
