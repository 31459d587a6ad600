/** A cohort's name, its number of learners, and the instructor's next actions. */
import { visibleText } from '#content/words/visible-text.ts';
import type { Notice } from '#contract/teaching/announcements.ts';
import { counted } from '#contract/text/counted.ts';
import { showJoinCode } from '#domain/cohort/join-code.ts';
import type { CohortDetail } from '#server/cohorts/cohort/queries.ts';
import type { SentCourse } from '#server/summaries/sent-grades/queries.ts';
import { queueAddress } from '#server/work/review/queue-filter.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { AdjustButton } from '../_adjust/adjust-button.tsx';
import { NoticeButton } from '../_announce/notice-button.tsx';
import { ExportMenu } from './export-menu.tsx';
import { sentWords } from './sent-words.ts';

interface CohortHeadProps {
  cohort: CohortDetail;
  notice: Notice | null;
  /** How many of this cohort's texts await this instructor's review. */
  waiting: number;
  linked: SentCourse[];
  hasFinalGrades: boolean;
}

export function CohortHead({ cohort, notice, waiting, linked, hasFinalGrades }: CohortHeadProps) {
  const { id, name, learners, archived, joinCode, platform } = cohort;
  const hasGradebook = archived ? hasFinalGrades : learners + cohort.former.length > 0;
  return (
    <header className="cohort-head">
      <div>
        <h1 className="wrap-anywhere">
          <bdi>{visibleText(name)}</bdi>
        </h1>
        <p className="mt-1 text-ink-2">
          {counted(learners, 'learner')}.{' '}
          {archived || joinCode === null ? (
            'Archived.'
          ) : platform?.isOnlyWayIn ? (
            <>
              They join from {platform.name}.{' '}
              <Link href={`/cohorts/${id}/people`} className="whitespace-nowrap">
                Class list
              </Link>
            </>
          ) : (
            <>
              Join code{' '}
              <span className="font-mono" translate="no">
                {showJoinCode(joinCode)}
              </span>{' '}
              is active.{' '}
              <Link href={`/cohorts/${id}/people`} className="whitespace-nowrap">
                Invite people
              </Link>
            </>
          )}
        </p>
        {linked.map((course) => (
          <p key={course.id} className={course.problem || course.refused > 0 ? 'text-ochre' : 'text-ink-2'}>
            <Link href={`/cohorts/${id}/platform`}>Grades in {course.platform}</Link>: {sentWords(course)}.
            {course.problem && (course.paused ? ' Sending is paused.' : ' Sending has a problem.')}
          </p>
        ))}
      </div>
      {!archived && (
        <>
          <NoticeButton cohort={id} saved={notice?.text ?? ''} />
          <Link href={`/cohorts/${id}/course`} className={buttonClass()}>
            Course
          </Link>
        </>
      )}
      {hasGradebook && !archived && <AdjustButton cohort={id} />}
      {hasGradebook && <ExportMenu cohort={id} archived={archived} linked={linked.length > 0} />}
      {waiting > 0 && (
        <Link href={queueAddress({ cohort: id })} className={buttonClass({ look: 'primary' })}>
          Review {waiting}
        </Link>
      )}
    </header>
  );
}
