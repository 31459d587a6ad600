/** The home page: the next step, a row per kata, and the learner's standing. */
import { noticeOf } from '#server/announcement/heard-cohorts.ts';
import { selectOptionalQuestion } from '#server/cohort/agreement.ts';
import { listOwnCohorts } from '#server/cohort/own-memberships.ts';
import { listUnread } from '#server/conversation/lists.ts';
import { requireActor } from '#server/session/session.ts';
import { NoticeLine } from '#ui/announcement/notice-line.tsx';
import { KeepFresh } from '#ui/browser/keep-fresh.tsx';
import { Checklist } from '#ui/controls/checklist.tsx';
import { UnreadNote } from '#ui/conversation/unread-note.tsx';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { fillingWords, type Disk } from '#ui/text/disk-words.ts';
import { ExamNotes } from './exam-notes.tsx';
import { HideSteps } from './hide-steps.tsx';
import { HomeFrame } from './home-frame.tsx';
import { listInstallationSteps } from './installation-steps.ts';
import { Invitations } from './invitations.tsx';
import { KataLists } from './kata-lists.tsx';
import { loadHome } from './load-home.ts';
import { NextPanel } from './next/next-panel.tsx';
import { Recent } from './recent.tsx';
import { RepetitionLine } from './repetition-line.tsx';
import { selectChores } from './select-chores.ts';
import { ShareQuestion } from './share-question.tsx';
import { StandingPanel } from './standing-panel.tsx';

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
            <StandingPanel standing={standing} stricter={home.stricter} record={home.record} />
            <Recent work={recent} />
          </>
        }
      >
        <DiskNotice disk={disk} />
        <Invitations actor={actor} />
        <Notices account={actor.id} />
        <Unread account={actor.id} />
        <ExamNotes home={home} />
        {steps && (
          <div className="mt-6 mb-8">
            <Checklist title="Set up this installation" steps={listInstallationSteps(steps)} />
            <HideSteps />
          </div>
        )}
        {(steps === null || recent.length > 0 || next.kind === 'exam') && (
          <NextPanel next={next} violation={violation} />
        )}
        <KataLists home={home} />
        {repetition && <RepetitionLine {...repetition} now={now} />}
      </HomeFrame>
    </>
  );
}

/** The notices of the learner's open cohorts. */
async function Notices({ account }: { account: string }) {
  const posted = (await listOwnCohorts(account)).flatMap((cohort) => {
    const notice = noticeOf(cohort);
    return notice ? <NoticeLine key={cohort.id} from={cohort.name} notice={notice} /> : [];
  });
  return (
    posted.length > 0 && (
      <section aria-label="Notices" className="mt-4 grid grid-cols-1 gap-2">
        {posted}
      </section>
    )
  );
}

/** The others move up as these are read. */
const shownMax = 3;

/** Instructors' comments, each until the learner has seen it. */
async function Unread({ account }: { account: string }) {
  const unread = await listUnread(account);
  return (
    unread.length > 0 && (
      <section aria-label="New comments" className="mt-4 grid grid-cols-1 gap-2">
        <KeepFresh />
        {unread.slice(0, shownMax).map((one) => (
          <UnreadNote key={one.id} unread={one} />
        ))}
        {unread.length > shownMax && <p className="text-12 text-ink-3">More follow once you have read these.</p>}
      </section>
    )
  );
}

/** Tells an operator that the disk is filling up, while there is time to do something about it. */
function DiskNotice({ disk }: { disk: Disk | null }) {
  if (!disk?.filling) return null;
  return (
    <p className="mt-1 text-ochre">
      <b>{fillingWords(disk)}</b> Free up space or move to a larger disk. No one can save their work when the disk is
      full.
    </p>
  );
}
