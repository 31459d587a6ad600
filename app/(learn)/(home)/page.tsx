/** The site's root: the front door for a visitor, the katas for a learner, and the way to their cohort for an instructor. */
import type { Metadata } from 'next';
import { redirect } from 'next/navigation';
import { listOwnMemberships } from '#server/cohorts/cohort/own-memberships.ts';
import { optionalActor } from '#server/requests/session/session.ts';
import { FrontDoor } from './_door/front-door.tsx';
import { Home } from './_home/home.tsx';
import { landingOf } from './_home/landing.ts';
import { hasChores, selectChores } from './_home/select-chores.ts';

export async function generateMetadata(): Promise<Metadata> {
  return { title: (await optionalActor()) ? 'Katas' : { absolute: 'Quorum Dojo: distributed systems katas' } };
}

export default async function RootPage() {
  const actor = await optionalActor();
  if (actor === null) return <FrontDoor />;
  const landing = landingOf(await listOwnMemberships(actor.id));
  if (landing !== null && !hasChores(await selectChores(actor))) redirect(landing);
  return <Home />;
}
