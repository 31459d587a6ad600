/** A cohort: each learner's points, what to teach next, who needs help, and who is working now. */
import { notFound } from 'next/navigation';
import { now } from '#domain/clock.ts';
import { selectOptionalCohort } from '#server/cohorts/cohort/queries.ts';
import { selectFirstSteps } from '#server/summaries/board/first-steps.ts';
import { selectOptionalPulse } from '#server/summaries/board/pulse.ts';
import { readCohortCourse, selectOptionalBoard } from '#server/summaries/board/select-board.ts';
import { selectGradebookByDate } from '#server/summaries/gradebook/select-gradebook.ts';
import { listRoomSummaries } from '#server/summaries/room/select-room.ts';
import { listSentCourses } from '#server/summaries/sent-grades/queries.ts';
import { selectOptionalNotice } from '#server/work/announcement/announcements.ts';
import { countWaitingIn, requireTeacher } from '#server/work/review/teaching.ts';
import { NoticeLine } from '#ui/announcement/notice-line.tsx';
import { Checklist } from '#ui/controls/checklist.tsx';
import { EmptyRing } from '#ui/signs/empty-ring.tsx';
import { CohortWork } from '../_activity/cohort-work.tsx';
import { ExamLines } from '../_activity/exam-lines.tsx';
import { selectSide } from '../_activity/select-side.ts';
import { Board } from '../_board/board.tsx';
import { packRows } from '../_board/packed-rows.ts';
import { CohortDetails } from '../_cohort/cohort-details.tsx';
import { CohortHead } from '../_cohort/cohort-head.tsx';
import { cohortTitle, type CohortPageProps } from '../_cohort/cohort-title.ts';
import { FinalGrades } from '../_cohort/final-grades.tsx';
import { listFirstSteps } from '../_cohort/first-steps.ts';
import { LiveCohort } from '../_cohort/live-cohort.tsx';
import { PlatformNotes } from '../_cohort/platform-notes.tsx';
import { Page } from '../_cohort/subpage.tsx';
import { SuiteWarning } from '../_katas/suite-warning.tsx';
import './cohort.css';

export const generateMetadata = cohortTitle();

export default async function CohortPage({ params }: CohortPageProps) {
  const actor = await requireTeacher();
  const { id } = await params;
  // Read the pulse first. Anything that happens during rendering then changes it, and the page refreshes.
  const pulse = await selectOptionalPulse(actor, id);
  const cohort = await selectOptionalCohort(actor, id);
  if (cohort === null || pulse === null) notFound();
  const [board, side, waiting, notice, exams, linked] = await Promise.all([
    selectOptionalBoard(actor, id),
    selectSide(actor, id),
    countWaitingIn(actor, id),
    cohort.archived ? null : selectOptionalNotice(cohort),
    cohort.archived ? [] : readCohortCourse(id).then((course) => listRoomSummaries(id, course)),
    listSentCourses(id),
  ]);
  const nowMs = now().getTime();
  const works = board !== null && !cohort.archived && board.rows.length > 0;
  const hasWork = board?.hasSubmissions || board?.rows.some(({ work }) => work === null || work.points > 0);
  const isUnderWay = works && board.columns.some(({ due }) => due !== null && due.atMs < nowMs);
  const steps = cohort.archived || hasWork || isUnderWay ? null : await selectFirstSteps(id);
  const final = cohort.archived ? await selectGradebookByDate(actor, id) : null;
  return (
    <Page actor={actor}>
      <CohortHead
        cohort={cohort}
        notice={notice}
        waiting={waiting}
        linked={linked}
        hasFinalGrades={final?.kind === 'found'}
      />
      {!cohort.archived && <SuiteWarning actor={actor} cohort={id} />}
      {!cohort.archived && cohort.platform && <PlatformNotes cohort={cohort} courses={linked} />}
      <ExamLines cohort={id} exams={exams} nowMs={nowMs} />
      {notice && (
        <div className="mb-5">
          <NoticeLine from={cohort.name} notice={notice} />
        </div>
      )}
      <div className="cohort">
        <div className="grid min-w-0 gap-8">
          {steps && <Checklist title="Before the first day" steps={listFirstSteps(cohort, steps)} />}
          {works && (
            <Board
              cohort={id}
              columns={board.columns}
              rows={packRows(board.rows)}
              timeZone={cohort.timeZone}
              nowMs={nowMs}
            />
          )}
          {final?.kind === 'found' && <FinalGrades gradebook={final.gradebook} />}
          {final?.kind === 'refused' && (
            <p className="flex items-center gap-4 text-ink-2">
              <EmptyRing size={48} /> This cohort is archived. Restore it to see learners’ work.
            </p>
          )}
        </div>
        <div className="cohort-side">
          {works && <CohortWork cohort={id} board={board} side={side} nowMs={nowMs} />}
          <CohortDetails cohort={cohort} own={actor.id} />
        </div>
      </div>
      {!cohort.archived && <LiveCohort cohort={id} pulse={pulse} />}
    </Page>
  );
}
