'use client';
/** Asks for a password link. The answer is the same whether or not the account exists. */
import { useActionState, useEffect, useRef } from 'react';
import { idle } from '#contract/site/form-state.ts';
import { requestPasswordByForm } from '#server/people/account/password-actions.ts';
import { Button } from '#ui/controls/button.tsx';
import { EmailField } from '#ui/controls/field.tsx';
import { Refusal } from './refusal.tsx';
import { keepWayBack } from './way-back.ts';

export function RequestPasswordForm({ to }: { to: string }) {
  const answer = useRef<HTMLParagraphElement>(null);
  const [state, send, pending] = useActionState(requestPasswordByForm, idle);
  const refused = state.kind === 'refused' ? state : null;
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
    <form className="flex flex-col gap-4" action={send}>
      <Refusal message={refused && !refused.field ? refused.message : null} />
      <EmailField
        key={refused?.values['email']}
        label="Email"
        name="email"
        autoComplete="username"
        required
        autoFocus
        defaultValue={refused?.values['email']}
        refusal={refused?.field === 'email' ? refused.message : undefined}
      />
      <Button type="submit" look="primary" size="big" aria-disabled={pending}>
        Request reset link
      </Button>
    </form>
  );
}
