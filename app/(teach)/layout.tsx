import type { ReactNode } from 'react';
import { listOpenKatas } from '#server/cohorts/kata/select-katas.ts';
import { requireTeacher, selectTeaching } from '#server/work/review/teaching.ts';
import { SignedIn } from '#ui/shell/signed-in.tsx';

/** For instructors and operators. Each page checks any further permission that it needs. */
export default async function TeachLayout({ children }: { children: ReactNode }) {
  const actor = await requireTeacher();
  return (
    <SignedIn katas={await listOpenKatas(actor)} operator={actor.operator} teaching={await selectTeaching(actor)}>
      {children}
    </SignedIn>
  );
}
