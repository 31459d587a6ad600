/** What a linked cohort's staff have yet to decide. */
import type { ReactNode } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { dayMs } from '#contract/time-units.ts';
import { now } from '#domain/clock.ts';
import type { CohortDetail } from '#server/cohorts/cohort/queries.ts';
import { answerStaffByForm, closeWaysInByForm } from '#server/cohorts/linked/actions.ts';
import { listWaitingStaff, type WaitingStaff } from '#server/cohorts/linked/staff-requests.ts';
import type { SentCourse } from '#server/summaries/sent-grades/queries.ts';
import { AskFirst } from '#ui/controls/ask-first.tsx';
import { Link } from '#ui/controls/link.tsx';
import { Moment } from '#ui/time/moment.tsx';
import { HeldZeros } from './held-zeros.tsx';

const remindsBeforeMs = 14 * dayMs;

export async function PlatformNotes({ cohort, courses }: { cohort: CohortDetail; courses: SentCourse[] }) {
  const { id, leads } = cohort;
  const { name, isOnlyWayIn } = cohort.platform!;
  const staff = leads ? await listWaitingStaff(id) : [];
  const nowMs = now().getTime();
  const ending = courses.find(
    ({ endsMs, sendsZeros }) => !sendsZeros && endsMs !== null && nowMs < endsMs && endsMs < nowMs + remindsBeforeMs,
  );
  return (
    <div className="grid gap-2 not-empty:mb-5">
      {staff.map((person) => (
        <StaffNote key={person.id} cohort={id} person={person} platform={name} />
      ))}
      {leads && !isOnlyWayIn && (
        <Note words={`Learners can still join outside ${name}, so one person could sit an exam with two accounts.`}>
          <AskFirst
            label="Close the other ways in"
            question={`Make ${name} the only way in?`}
            yes="Close them"
            action={closeWaysInByForm}
            fields={{ cohort: id }}
          >
            <p>The join code and the roster’s links will stop working.</p>
            <p>
              Members keep their work. To start an exam, they must link their account by a click in {name}, or you must
              admit them.
            </p>
          </AskFirst>
        </Note>
      )}
      <HeldZeros cohort={id} />
      {ending && (
        <p className="note note-ochre block">
          {ending.platform} closes the course on <Moment ms={ending.endsMs!} />, and then takes no grades.{' '}
          <Link href={`/cohorts/${id}/platform`}>Send the zeros</Link> before that.
        </p>
      )}
    </div>
  );
}

const Note = ({ words, children }: { words: ReactNode; children: ReactNode }) => (
  <div className="note note-ochre flex-wrap items-center py-2">
    <p className="min-w-0 flex-[1_1_16rem] wrap-anywhere">{words}</p>
    {children}
  </div>
);

function StaffNote({ cohort, person, platform }: { cohort: string; person: WaitingStaff; platform: string }) {
  const name = visibleText(person.name);
  const who = (
    <>
      <bdi className="font-medium">{name}</bdi> (<bdi>{visibleText(person.email)}</bdi>)
    </>
  );
  const answer = (confirms: 'yes' | 'no') => ({
    action: answerStaffByForm,
    fields: { cohort, account: person.id, confirms },
  });
  return (
    <Note
      words={
        <>
          {who} has come from {platform} as staff, and waits for you.
        </>
      }
    >
      <AskFirst label="Confirm" name={`Confirm ${name}`} question="Add an assistant?" yes="Confirm" {...answer('yes')}>
        <p>{who} will see learners’ work, exams’ room codes and secret katas’ solutions, and can adjust grades.</p>
        <p>Anyone can type a name or an address, so be sure it’s them.</p>
      </AskFirst>
      <AskFirst quiet label="Decline" name={`Decline ${name}`} question="Decline them?" yes="Decline" {...answer('no')}>
        <p>
          {who} will see nothing of this cohort. Another click in {platform} asks you again.
        </p>
      </AskFirst>
    </Note>
  );
}
