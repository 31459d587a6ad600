'use client';
/** Appoints an instructor or an assistant by email, after showing whose account that is. */
import { useId, useState, useTransition } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { fieldLengthMax } from '#contract/site/form-state.ts';
import { appointInstructorByForm, findAppointeeByEmail, type Found } from '#server/cohorts/cohort/actions.ts';
import { Question } from '#ui/controls/ask-first.tsx';
import { Button } from '#ui/controls/button.tsx';
import { Choice } from '#ui/controls/choice.tsx';
import { Moment } from '#ui/time/moment.tsx';
import { answered } from '../_forms/answered.ts';

export const staffRights =
  'Instructors and assistants see and review learners’ work, supervise exams, adjust grades and look after the roster. Only instructors change the course and the staff.';

export function AppointInstructor({ cohort }: { cohort: string }) {
  const id = useId();
  const [email, setEmail] = useState('');
  const [found, setFound] = useState<Found | null>(null);
  const [told, setTold] = useState('');
  const [pending, look] = useTransition();
  const find = () =>
    look(async () => {
      setTold('');
      setFound(await answered(findAppointeeByEmail({ cohort, email })));
    });
  return (
    <>
      <form noValidate action={find}>
        <label htmlFor={id} className="field-label">
          Appoint an instructor or assistant
        </label>
        <div className="flex gap-2">
          <input
            id={id}
            className="input"
            type="email"
            required
            maxLength={fieldLengthMax}
            autoComplete="off"
            placeholder="Their account email"
            value={email}
            onChange={({ target }) => setEmail(target.value)}
            aria-describedby={`${id}-note`}
          />
          <Button type="submit" size="big" aria-disabled={pending}>
            Appoint
          </Button>
        </div>
        <p id={`${id}-note`} role="status" className="mt-1 text-12 wrap-anywhere text-ink-2">
          {found?.kind === 'refused' ? <span className="text-shu">{found.message}</span> : told}
        </p>
      </form>
      {found?.kind === 'done' && (
        <Question
          question={
            <>
              Appoint <bdi>{visibleText(found.appointee.name)}</bdi>?
            </>
          }
          yes="Appoint"
          action={appointInstructorByForm}
          fields={{ cohort, email: found.appointee.email }}
          onClose={() => setFound(null)}
          onDone={(message) => {
            setEmail('');
            setTold(message);
          }}
        >
          <p>
            <bdi>{found.appointee.email}</bdi> has had an account here since{' '}
            <Moment ms={found.appointee.since.getTime()} />.
          </p>
          {!found.appointee.confirmed && (
            <p className="note note-ochre">
              This address isn’t confirmed, so anyone could have typed it, and the name too. First ask your colleague
              whether they can sign in with it.
            </p>
          )}
          <Choice type="checkbox" name="assistant" value="yes" label="Assistant" />
          <p>
            {staffRights}
            {found.appointee.learnsHere &&
              ' This person will no longer be a learner in this cohort, so their grades will leave its gradebook.'}
          </p>
        </Question>
      )}
    </>
  );
}
