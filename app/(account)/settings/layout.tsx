import type { ReactNode } from 'react';
import { listOpenKatas } from '#server/cohorts/kata/select-katas.ts';
import { ownWaysIn } from '#server/people/account/proof.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { selectTeaching } from '#server/work/review/teaching.ts';
import { SignedIn } from '#ui/shell/signed-in.tsx';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { WithWaysIn } from './proof-field.tsx';

export default async function SettingsLayout({ children }: { children: ReactNode }) {
  const actor = await requireActor();
  return (
    <SignedIn katas={await listOpenKatas(actor)} operator={actor.operator} teaching={await selectTeaching(actor)}>
      <TopBar person={actor} />
      <WithWaysIn ways={await ownWaysIn(actor.id)}>{children}</WithWaysIn>
    </SignedIn>
  );
}
