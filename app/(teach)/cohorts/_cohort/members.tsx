'use client';
/**
 * A cohort's members, with their emails and buttons to change them. Rendered on demand, because there may be hundreds.
 */
import { useState } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { appointInstructorByForm, dismissMemberByForm } from '#server/cohorts/cohort/actions.ts';
import type { CohortRow } from '#server/cohorts/cohort/queries.ts';
import { AskFirst } from '#ui/controls/ask-first.tsx';
import { Fold } from '#ui/controls/fold.tsx';
import { Moment } from '#ui/time/moment.tsx';
import { staffRights } from './appoint-instructor.tsx';

/** A member on the way to the browser. The names of the fields would double the size of a large cohort's list. */
export type PackedMember = [
  id: string,
  name: string,
  email: string,
  role: 'learner' | 'instructor' | 'assistant',
  joinedMs: number,
  removed: boolean,
  /** A learner who has not agreed that their grades stay with the cohort. */
  earlierTerms: 0 | 1,
];

const unpack = ([id, name, email, role, joinedMs, removed, earlierTerms]: PackedMember) => ({
  id,
  name,
  email,
  role,
  joinedMs,
  removed,
  earlierTerms: earlierTerms === 1,
});

interface MembersProps {
  cohort: string;
  count: number;
  /** A list of `PackedMember` as JSON, like the rows of the board. */
  members: string;
  /** The viewer's account. Viewers step down rather than remove themselves. */
  own: string;
  /** Whether the viewer may change the staff. */
  leads: boolean;
  platform: CohortRow['platform'];
}

export function Members({ cohort, count, members, own, leads, platform }: MembersProps) {
  const [open, setOpen] = useState(false);
  const [told, setTold] = useState('');
  return (
    <Fold title="Members" aside={String(count)} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <p role="status" className="text-12 text-ink-2">
        {told}
      </p>
      {open && (
        <ul className="lines">
          {(JSON.parse(members) as PackedMember[]).map(unpack).map((member) => (
            <li key={member.id}>
              <span className="min-w-0 flex-1">
                <bdi className="block truncate font-medium">{visibleText(member.name)}</bdi>
                <bdi className="block truncate text-12 text-ink-2">{visibleText(member.email)}</bdi>
                {member.removed && <span className="block text-12 text-ochre">Account removed</span>}
                {member.earlierTerms && (
                  <span className="block text-12 text-ochre">Earlier terms: grades don’t stay</span>
                )}
              </span>
              <span className="num text-12 text-ink-3">
                {member.role !== 'learner' && (
                  <b className="block font-medium text-ink-2">
                    {member.role === 'assistant' ? 'Assistant' : 'Instructor'}
                  </b>
                )}
                <Moment ms={member.joinedMs} />
              </span>
              {member.id !== own && (leads || member.role === 'learner') && (
                <span className="grid justify-items-end">
                  {member.role !== 'learner' && !member.removed && (
                    <ChangeRole cohort={cohort} member={member} onDone={setTold} />
                  )}
                  <Dismiss platform={platform} cohort={cohort} member={member} onDone={setTold} />
                </span>
              )}
            </li>
          ))}
        </ul>
      )}
    </Fold>
  );
}

interface ChangeProps {
  cohort: string;
  member: ReturnType<typeof unpack>;
  onDone: (message: string) => void;
}

function ChangeRole({ cohort, member: { name, email, role }, onDone }: ChangeProps) {
  const other = role === 'assistant' ? 'instructor' : 'assistant';
  return (
    <AskFirst
      quiet
      label="Change role"
      name={`Change role of ${name}`}
      question={
        <>
          Make <bdi>{visibleText(name)}</bdi> an {other}?
        </>
      }
      yes={`Make ${other}`}
      action={appointInstructorByForm}
      fields={{ cohort, email, assistant: other === 'assistant' ? 'yes' : 'no' }}
      onDone={onDone}
    >
      <p>{staffRights}</p>
    </AskFirst>
  );
}

function Dismiss({ cohort, member, platform, onDone }: ChangeProps & Pick<MembersProps, 'platform'>) {
  const { id, name, email, role, earlierTerms } = member;
  return (
    <AskFirst
      quiet
      label="Remove"
      name={`Remove ${name}`}
      question={
        <>
          Remove <bdi>{visibleText(name)}</bdi>?
        </>
      }
      yes="Remove"
      action={dismissMemberByForm}
      fields={{ cohort, account: id }}
      onDone={() => onDone(`${visibleText(name)} is no longer in this cohort.`)}
    >
      <p>
        <bdi>{visibleText(email)}</bdi>
      </p>
      {role === 'learner' ? (
        <>
          <p>
            They keep their account and all their work.{' '}
            {earlierTerms
              ? 'They’re on the earlier terms, so the gradebook will have no grades for them. You’ll still see the written work they’ve already submitted, but nothing else.'
              : 'Their grades stay with the cohort, and you’ll still see what they submitted for the course as a member. You won’t see later work.'}
          </p>
          <p>Any exam that they have started here stays with the cohort, and so does its grade.</p>
          {!platform?.isOnlyWayIn && <p>They can rejoin with the join code. To prevent that, replace the code.</p>}
          {platform && <p>They can rejoin from {platform.name}, until you remove them from the course there.</p>}
        </>
      ) : (
        <p>They’ll lose access to the cohort and its learners’ work. Their reviews are kept.</p>
      )}
    </AskFirst>
  );
}
