/** Asks a person who has come from a platform for what their launch still needs. */
import type { Metadata } from 'next';
import { redirect } from 'next/navigation';
import { type Launch, thisLaunch } from '#server/entrances/lti/launches.ts';
import { type LaunchStep, nextStep } from '#server/entrances/lti/steps.ts';
import { optionalActor, type Actor } from '#server/requests/session/session.ts';
import { Brand } from '#ui/shell/brand.tsx';
import { CreateAccount, Join, LinkAccount, SignInFirst } from './_launch/account-steps.tsx';
import { Choose, LinkCourse } from './_launch/course-steps.tsx';
import { Narrow } from './_launch/layouts.tsx';
import { Preview, WaitForInstructor } from './_launch/staff-steps.tsx';

export const metadata: Metadata = { title: 'Continue from your course' };

export default async function LaunchPage({ params }: { params: Promise<{ code: string }> }) {
  const [actor, launch] = await Promise.all([optionalActor(), thisLaunch((await params).code)]);
  if (launch === null) redirect('/lti');
  return (
    <>
      <header className="topbar">
        <Brand />
      </header>
      <main id="main" className="page wrap-anywhere">
        {show(await nextStep(launch, actor), launch, actor)}
      </main>
    </>
  );
}

function show(step: LaunchStep, launch: Launch, actor: Actor | null) {
  switch (step.kind) {
    case 'enter':
    case 'ask':
    case 'arrive':
      // Only a route can set cookies.
      return redirect(`/api/lti/launch/${launch.id}`);
    case 'refused':
      return (
        <Narrow title={launch.message.course.title}>
          <p className="note" role="alert">
            {step.message}
          </p>
        </Narrow>
      );
    case 'preview':
      return <Preview launch={launch} link={step.link} />;
    case 'wait':
      return <WaitForInstructor launch={launch} />;
    case 'create-account':
      return <CreateAccount launch={launch} />;
    case 'link-account':
      return <LinkAccount launch={launch} actor={step.actor} />;
    case 'sign-in':
      return <SignInFirst launch={launch} actor={actor} why={step.why} />;
    case 'join':
      return <Join launch={launch} actor={step.actor} />;
    case 'link-course':
      return <LinkCourse launch={launch} actor={step.actor} />;
    case 'choose':
      return <Choose launch={launch} cohort={step.course.cohort} links={step.links} />;
  }
}
