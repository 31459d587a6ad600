'use client';
/** Ends every session of the account, this one too, at once. */
import { useEffect } from 'react';
import { signOutEverywhere } from '#server/people/account/actions.ts';
import { Form } from '#ui/controls/form.tsx';
import { useForm } from '#ui/controls/use-form.ts';

export function SignOutEverywhere() {
  const form = useForm(signOutEverywhere);
  useEffect(() => {
    if (form.state.kind === 'done') window.location.assign('/sign-in');
  }, [form.state]);
  return (
    <Form form={{ ...form, pending: form.pending || form.state.kind === 'done' }} act="Sign out everywhere">
      <p className="text-ink-2">Signs you out on every device, including this one. Your submitted work is kept.</p>
    </Form>
  );
}
