'use client';
/** A form that is one button, with its answer beside it. It works without scripts. */
import { type ReactNode, useActionState } from 'react';
import { type FormState, idle } from '#contract/site/form-state.ts';
import { Button } from '../controls/button.tsx';

interface ButtonFormProps {
  action: (state: FormState, data: FormData) => Promise<FormState>;
  field?: { name: string; value: string };
  primary?: boolean;
  children: ReactNode;
}

export function ButtonForm({ action, field, primary, children }: ButtonFormProps) {
  const [state, send, pending] = useActionState(action, idle);
  return (
    <form
      action={send}
      // A double click must not send two mails.
      onSubmit={(event) => pending && event.preventDefault()}
      className="flex flex-wrap items-center gap-x-3 gap-y-2"
    >
      {field && <input type="hidden" {...field} />}
      <Button type="submit" aria-disabled={pending} {...(primary && { look: 'primary', size: 'big' })}>
        {children}
      </Button>
      <p role="status" className={`text-13 wrap-anywhere ${state.kind === 'refused' ? 'text-shu' : 'text-ink-2'}`}>
        {state.kind !== 'idle' && state.message}
      </p>
    </form>
  );
}
