/** A cohort's rarely needed settings: joining, members, instructors, copying, its name and archiving. */
import type { ComponentProps } from 'react';
import { showJoinCode } from '#domain/cohort/join-code.ts';
import { renameCohortByForm, replaceJoinCodeByForm, stepDownByForm } from '#server/cohorts/cohort/actions.ts';
import type { CohortDetail } from '#server/cohorts/cohort/queries.ts';
import { AskFirst } from '#ui/controls/ask-first.tsx';
import { PlainField } from '#ui/controls/field.tsx';
import { Fold } from '#ui/controls/fold.tsx';
import { Link } from '#ui/controls/link.tsx';
import { AppointInstructor } from './appoint-instructor.tsx';
import { ArchiveCohort } from './archive-cohort.tsx';
import { JoinCode } from './join-code.tsx';
import { Members, type PackedMember } from './members.tsx';

interface CohortDetailsProps {
  cohort: CohortDetail;
  /** The viewer's account. */
  own: string;
}

export function CohortDetails({ cohort, own }: CohortDetailsProps) {
  const { id, name, archived, joinCode, members, role, learners, leads, platform } = cohort;
  const instructors = members.filter((member) => member.role === 'instructor').length;
  const rows = members.map((one): PackedMember => [
    one.id,
    one.name,
    one.email,
    one.assistant ? 'assistant' : one.role,
    one.joinedAt.getTime(),
    one.removed,
    one.role === 'learner' && !one.gradesStay ? 1 : 0,
  ]);
  return (
    <section>
      <h2 className="side-head">Cohort</h2>
      {!archived && joinCode !== null && !platform?.isOnlyWayIn && (
        <Details title="Join code" open={learners === 0}>
          <JoinCode code={showJoinCode(joinCode)} link={`/join/${joinCode}`} />
          <div className="mt-3">
            <AskFirst
              label="Replace code"
              question="Replace the join code?"
              yes="Replace"
              action={replaceJoinCodeByForm}
              fields={{ cohort: id }}
            >
              <p>The old code and its link will stop working immediately. Existing members aren’t affected.</p>
            </AskFirst>
          </div>
        </Details>
      )}
      <Members
        cohort={id}
        count={members.length}
        members={JSON.stringify(rows)}
        leads={leads}
        own={own}
        platform={platform}
      />
      <Details title="Instructors" aside={String(instructors)}>
        {leads ? (
          <AppointInstructor cohort={id} />
        ) : (
          <p className="text-13 text-ink-2">You’re an assistant. Only instructors change the course and the staff.</p>
        )}
        {role === 'instructor' && (
          <div className="mt-3">
            <AskFirst
              label="Step down"
              question={`Step down as an ${cohort.assistant ? 'assistant' : 'instructor'}?`}
              yes="Step down"
              action={stepDownByForm}
              fields={{ cohort: id }}
            >
              <p>
                You’ll no longer review this cohort’s work, and you’ll lose access to the cohort unless you’re an
                operator. An instructor can appoint you again.
              </p>
            </AskFirst>
          </div>
        )}
      </Details>
      <ul className="lines">
        {leads && (
          <li>
            <Link href={`/cohorts?copy=${id}#new`}>Copy for next term</Link>
          </li>
        )}
        <li>
          <Link href={`/cohorts/${id}/changes`}>Change history</Link>
        </li>
      </ul>
      {leads && (
        <div className="mt-2 flex flex-wrap gap-2">
          <AskFirst
            label="Rename cohort"
            question="Rename this cohort"
            yes="Rename"
            action={renameCohortByForm}
            fields={{ cohort: id }}
          >
            <PlainField label="Cohort name" name="name" defaultValue={name} required data-first-focus />
          </AskFirst>
          <ArchiveCohort cohort={id} archived={archived} />
        </div>
      )}
    </section>
  );
}

const Details = ({ children, ...fold }: ComponentProps<typeof Fold>) => (
  <Fold {...fold}>
    <div className="pt-1 pb-3">{children}</div>
  </Fold>
);
