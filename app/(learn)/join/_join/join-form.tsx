'use client';
/** Asks for confirmation before joining, and shows the result. */
import { type ReactNode, useActionState } from 'react';
import { idle } from '#contract/site/form-state.ts';
import { joinCohortByForm } from '#server/cohorts/cohort/actions.ts';
import { Button, buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { TermsField } from '#ui/sharing/terms-field.tsx';
import { Joined } from './joined.tsx';

interface JoinFormProps {
  code: string;
  name: string;
  /** The question and its explanation. Both disappear once it is answered. */
  children: ReactNode;
}

export function JoinForm({ code, name, children }: JoinFormProps) {
  const [state, send, pending] = useActionState(joinCohortByForm, idle);
  if (state.kind === 'done') return <Joined name={name} message={state.message} />;
  return (
    <form action={send}>
      {children}
      <input type="hidden" name="code" value={code} />
      <TermsField />
      {state.kind === 'refused' && (
        <p role="alert" className="note note-ochre mb-4">
          {state.message}
        </p>
      )}
      <p className="flex gap-2">
        <Button type="submit" look="primary" aria-disabled={pending}>
          Join cohort
        </Button>
        <Link href="/" className={buttonClass()}>
          Not now
        </Link>
      </p>
    </form>
  );
}
