'use client';
/** The last step of a first sign-on. It works without scripts. */
import { useActionState, useEffect, useRef } from 'react';
import { type FormState, idle } from '#contract/site/form-state.ts';
import { Button } from '#ui/controls/button.tsx';
import { EmailField, PasswordField } from '#ui/controls/field.tsx';
import { Refusal } from './refusal.tsx';

interface ArrivalFormProps {
  action: (state: FormState, data: FormData) => Promise<FormState>;
  /** The button's label. */
  act: string;
  fields: Record<string, string>;
  /** If it is set, the form asks for an account's email and password, and suggests this address. */
  email?: string;
}

export function ArrivalForm({ action, act, fields, email }: ArrivalFormProps) {
  const [state, send, pending] = useActionState(action, idle);
  const refused = state.kind === 'refused' ? state : null;
  const typed = refused?.values['email'] ?? email;
  const password = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (refused) password.current?.focus();
  }, [refused]);
  return (
    <form action={send} className="flex flex-col gap-4">
      <Refusal message={refused?.message ?? null} />
      {Object.entries(fields).map(([name, value]) => (
        <input key={name} type="hidden" name={name} value={value} />
      ))}
      {email !== undefined && (
        <>
          <EmailField key={typed} label="Email" name="email" autoComplete="username" required defaultValue={typed} />
          <PasswordField
            ref={password}
            label="Password"
            name="password"
            autoComplete="current-password"
            required
            hint="The one that you chose for Quorum Dojo."
          />
        </>
      )}
      <Button type="submit" look="primary" size="big" aria-disabled={pending}>
        {act}
      </Button>
    </form>
  );
}
