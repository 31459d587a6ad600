/** The site's root: the katas for a learner, and the way to their cohort for an instructor. */
import type { Metadata } from 'next';
import { redirect } from 'next/navigation';
import { requireActor } from '../../_server/account/session.ts';
import { listOwnMemberships } from '../../_server/cohort/own-memberships.ts';
import { Home } from './_home/home.tsx';
import { landingOf } from './_home/landing.ts';
import { hasChores, selectChores } from './_home/select-chores.ts';

export const metadata: Metadata = { title: 'Katas' };

export default async function RootPage() {
  const actor = await requireActor();
  const landing = landingOf(await listOwnMemberships(actor.id));
  if (landing !== null && !hasChores(await selectChores(actor))) redirect(landing);
  return <Home />;
}
