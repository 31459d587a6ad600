/** Who is invited to a cohort: their roster, and a link for each of them. */
import { notFound } from 'next/navigation';
import { mailIsOn } from '#contract/installation/mail-settings.ts';
import { isUnresolved } from '#contract/roster/person.ts';
import { showJoinCode } from '#domain/cohort/join-code.ts';
import { selectOptionalCohort } from '#server/cohorts/cohort/queries.ts';
import { cohortMails, withDeliveries } from '#server/cohorts/roster/mail-invitations.ts';
import { listPeople } from '#server/cohorts/roster/queries.ts';
import { signUpSetting } from '#server/settings.ts';
import { selectOptionalPulse } from '#server/summaries/board/pulse.ts';
import { listSentCourses, type SentCourse } from '#server/summaries/sent-grades/queries.ts';
import { requireTeacher } from '#server/work/review/teaching.ts';
import { cohortTitle, type CohortPageProps } from '../../_cohort/cohort-title.ts';
import { JoinCode } from '../../_cohort/join-code.tsx';
import { LiveCohort } from '../../_cohort/live-cohort.tsx';
import { Subpage } from '../../_cohort/subpage.tsx';
import { PeopleDesk } from './_import/people-desk.tsx';
import { LinksTable } from './_links/links-table.tsx';

export const generateMetadata = cohortTitle('People');

export default async function PeoplePage({ params }: CohortPageProps) {
  const actor = await requireTeacher();
  const { id } = await params;
  // Read the pulse first. If someone joins during rendering, it changes and the page refreshes.
  const pulse = await selectOptionalPulse(actor, id);
  const cohort = await selectOptionalCohort(actor, id);
  if (cohort === null || pulse === null) notFound();
  const people = await listPeople(cohort.id);
  const learners = people.filter(({ place }) => place !== 'instructor');
  const mails = await cohortMails(cohort.id);
  const rows = mails ? await withDeliveries(cohort.id, learners) : learners;
  const onlyWayIn = cohort.platform?.isOnlyWayIn ? cohort.platform.name : null;
  const courses = cohort.platform ? await listSentCourses(id) : [];
  const joined = learners.filter(({ place }) => place === 'learner').length;
  return (
    <Subpage actor={actor} cohort={cohort} title={onlyWayIn ? 'Class list' : 'People'}>
      <p className="mt-1 mb-4 max-w-[68ch] text-ink-2">
        {learners.length > 0 && `${joined} of ${learners.length} have joined. `}
        {onlyWayIn ? `Learners join by a link in ${onlyWayIn}.` : linksWords(mails)}{' '}
        {learners.length > 0 && !cohort.archived && (
          <a href="#add" className="wide:hidden">
            {onlyWayIn ? 'Add sections' : 'Add people'}
          </a>
        )}
      </p>
      {!cohort.archived && courses.map((course) => <ListNote key={course.id} course={course} />)}
      {!cohort.archived && people.some(isUnresolved) && (
        <p className="note note-ochre mb-4">
          Missing work gets no 0 on the platform while an account is not linked. Have its owner click a link there, or
          choose “Match to a learner” on their row. If they aren’t in the course, choose “Not on the platform” on the
          account’s. The operator can unlink a second account that holds their row.
        </p>
      )}
      {cohort.archived ? (
        <p className="note">
          This cohort is archived, so its invitation links don’t work. Restore it to invite people.
        </p>
      ) : (
        <PeopleDesk
          cohort={cohort.id}
          account={actor.id}
          mails={mails}
          invites={!onlyWayIn}
          people={JSON.stringify(people)}
          links={
            learners.length > 0 && <LinksTable cohort={cohort.id} people={JSON.stringify(rows)} invites={!onlyWayIn} />
          }
          aside={
            !onlyWayIn && (
              <section className="mt-8">
                <h2 className="mb-2">Or share one join code</h2>
                <JoinCode code={showJoinCode(cohort.joinCode!)} link={`/join/${cohort.joinCode}`} />
                {signUpSetting() === 'closed' && (
                  <p className="mt-2 text-13 text-ink-2">
                    Sign-up is closed, so the code works only for people who already have an account.
                  </p>
                )}
              </section>
            )
          }
        />
      )}
      {!cohort.archived && <LiveCohort cohort={id} pulse={pulse} />}
    </Subpage>
  );
}

const linksWords = (mails: boolean): string =>
  `${mailIsOn() ? '' : 'This site doesn’t send email. '}Everyone gets a personal link${mails ? ', which you can email or copy.' : ' for you to send them.'}`;

function ListNote({ course: { platform, hasList, listProblem } }: { course: SentCourse }) {
  if (hasList && listProblem === null) return null;
  return (
    <p className="note note-ochre mb-4 wrap-anywhere">
      {listProblem ??
        `${platform} hasn’t offered its class list, so people who never click get no grades there. Click one of the course’s links. If this note stays, ask its administrator to allow “Names and Roles”.`}
    </p>
  );
}
