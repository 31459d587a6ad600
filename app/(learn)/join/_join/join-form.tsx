'use client';
/** Asks for confirmation before joining, and shows the result. */
import type { ReactNode } from 'react';
import { joinCohortByForm } from '#server/cohorts/cohort/actions.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Form } from '#ui/controls/form.tsx';
import { Link } from '#ui/controls/link.tsx';
import { useForm } from '#ui/controls/use-form.ts';
import { Joined } from './joined.tsx';

interface JoinFormProps {
  code: string;
  name: string;
  /** The question and its explanation. Both disappear once it is answered. */
  children: ReactNode;
}

export function JoinForm({ code, name, children }: JoinFormProps) {
  const form = useForm(joinCohortByForm);
  if (form.state.kind === 'done') return <Joined name={name} message={form.state.message} />;
  const later = (
    <Link href="/" className={buttonClass()}>
      Not now
    </Link>
  );
  return (
    <>
      {children}
      <Form form={form} act="Join cohort" look="primary" hidden={{ code }} beside={later} />
    </>
  );
}
