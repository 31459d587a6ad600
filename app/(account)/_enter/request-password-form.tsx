'use client';
/** Asks for a password link. The answer is the same whether or not the account exists. */
import { useEffect, useRef } from 'react';
import { requestPasswordByForm } from '#server/people/account/password-actions.ts';
import { EmailField } from '#ui/controls/field.tsx';
import { Form } from '#ui/controls/form.tsx';
import { useForm } from '#ui/controls/use-form.ts';
import { keepWayBack } from './way-back.ts';

export function RequestPasswordForm({ to }: { to: string }) {
  const answer = useRef<HTMLParagraphElement>(null);
  const form = useForm(requestPasswordByForm);
  const { state } = form;
  useEffect(() => {
    if (state.kind !== 'done') return;
    keepWayBack(to);
    answer.current?.focus();
  }, [state, to]);
  if (state.kind === 'done')
    return (
      <p ref={answer} tabIndex={-1} role="status" className="note outline-none">
        {state.message}
      </p>
    );
  return (
    <Form form={form} act="Request reset link" look="primary" size="big" typed={['email']}>
      <EmailField label="Email" name="email" autoComplete="username" required autoFocus />
    </Form>
  );
}
