/** The home page: the next step, a row per kata, and the learner's standing. */
import { requireActor } from '#server/session/session.ts';
import { selectOptionalQuestion } from '#server/cohort/agreement.ts';
import { Checklist } from '#ui/controls/checklist.tsx';
import { DiskNotice } from '#ui/disk/disk-notice.tsx';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { HideSteps } from './hide-steps.tsx';
import { HomeFrame } from './home-frame.tsx';
import { listInstallationSteps } from './installation-steps.ts';
import { KataLists } from './kata-lists.tsx';
import { loadHome } from './load-home.ts';
import { NextPanel } from './next/next-panel.tsx';
import { Notices } from './notices.tsx';
import { Recent } from './recent.tsx';
import { RepetitionLine } from './repetition-line.tsx';
import { selectChores } from './select-chores.ts';
import { ShareQuestion } from './share-question.tsx';
import { StandingPanel } from './standing-panel.tsx';
import { Unread } from './unread.tsx';

export async function Home() {
  const actor = await requireActor();
  const [home, unanswered, { steps, disk }] = await Promise.all([
    loadHome(actor),
    selectOptionalQuestion(actor),
    selectChores(actor),
  ]);
  const { standing, next, violation, recent, repetition, now } = home;
  return (
    <>
      <TopBar person={actor} />
      <HomeFrame
        cohorts={home.cohorts}
        aside={
          <>
            <ShareQuestion cohort={unanswered} />
            <StandingPanel standing={standing} cohort={home.cohort} record={home.record} />
            <Recent records={recent} />
          </>
        }
      >
        <DiskNotice disk={disk} />
        <Notices account={actor.id} />
        <Unread account={actor.id} />
        {steps && (
          <div className="mt-6 mb-8">
            <Checklist title="Set up this installation" steps={listInstallationSteps(steps)} />
            <HideSteps />
          </div>
        )}
        {(steps === null || recent.length > 0) && <NextPanel next={next} violation={violation} />}
        <KataLists home={home} />
        {repetition && <RepetitionLine {...repetition} now={now} />}
      </HomeFrame>
    </>
  );
}
