'use client';
/** Sends an instructor's choice of assignments, and then leaves this tab. */
import type { ReactNode } from 'react';
import { chooseByLaunch } from '#server/entrances/lti/actions.ts';
import { Form } from '#ui/controls/form.tsx';
import { Told } from '#ui/controls/told.tsx';
import { useForm } from '#ui/controls/use-form.ts';

export function ChooseForm({ launch, ...props }: { launch: string; act: string; children: ReactNode }) {
  // The next page needs its own content security policy. Some browsers do not let a tab close itself.
  const form = useForm(chooseByLaunch, ({ next }) => (next ? window.location.replace(next) : window.close()));
  if (form.state.kind === 'done') return !form.state.next && <Told outcome={form.state} />;
  return <Form form={form} look="primary" size="big" hidden={{ launch }} {...props} />;
}
