/** The home page: the next step, the learner's courses by date, and the map. */
import { currentNotice } from '#domain/work/access/own-courses.ts';
import { selectOptionalQuestion } from '#server/cohorts/cohort/agreement.ts';
import { listOwnCohorts } from '#server/cohorts/cohort/own-memberships.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { listUnread } from '#server/work/conversation/discussion.ts';
import { NoticeLine } from '#ui/announcement/notice-line.tsx';
import { KeepFresh } from '#ui/browser/keep-fresh.tsx';
import { Link } from '#ui/controls/link.tsx';
import { UnreadNote } from '#ui/conversation/unread-note.tsx';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { MilestoneNote } from '#ui/standing/milestone-note.tsx';
import { fillingWords, type Disk } from '#ui/text/disk-words.ts';
import { CourseCalendar } from './course/course-calendar.tsx';
import { ExamNotes } from './exam-notes.tsx';
import { Invitations } from './invitations.tsx';
import { LinkNotes } from './link-notes.tsx';
import { loadHome } from './state/load-home.ts';
import { OwnMap } from './map/own-map.tsx';
import { StandardLine } from './map/standard-line.tsx';
import { NextPanel } from './next/next-panel.tsx';
import { selectChores } from './select-chores.ts';
import { ShareQuestion } from './share-question.tsx';

export async function Home() {
  const actor = await requireActor();
  const [home, unanswered, { steps, disk }] = await Promise.all([
    loadHome(actor),
    selectOptionalQuestion(actor),
    selectChores(actor),
  ]);
  const { course, complete } = home;
  return (
    <>
      <TopBar person={actor} />
      <main id="main" tabIndex={-1} className="page outline-none">
        <div className="flex flex-wrap items-baseline justify-between gap-x-6">
          <h1>Katas</h1>
          {steps && (
            <p className="text-13 text-ink-3">
              Teaching a class? <Link href="/installation">Set up this installation</Link>
            </p>
          )}
        </div>
        {home.work.length === 0 && (
          <p className="mt-1 text-ink-2">
            A kata is a short exercise: you write the code, and a judge tries to break it. Take them in any order.
          </p>
        )}
        <DiskNotice disk={disk} />
        <Invitations actor={actor} />
        <LinkNotes account={actor.id} />
        <Notices account={actor.id} />
        <Unread account={actor.id} />
        <ExamNotes home={home} />
        {complete && <MilestoneNote reached={['standard']} record={complete.record} className="mt-5" />}
        <NextPanel home={home} />
        <ShareQuestion cohort={unanswered} />
        {course.calendars.map((one, index) => (
          <CourseCalendar key={index} home={home} course={one} />
        ))}
        <section aria-labelledby="map" className="mt-8">
          <div className="side-head flex-wrap gap-x-6 gap-y-1">
            <h2 id="map">All katas, by track</h2>
            {home.showsStandard && <StandardLine home={home} />}
          </div>
          <OwnMap home={home} />
        </section>
      </main>
    </>
  );
}

/** The notices of the learner's open cohorts. */
async function Notices({ account }: { account: string }) {
  const posted = (await listOwnCohorts(account)).flatMap((cohort) => {
    const notice = currentNotice(cohort);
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
