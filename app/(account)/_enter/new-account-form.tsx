'use client';
/** Creates an account and signs in. The first account needs the token from the printed link. */
import { type ReactNode, useActionState, useState } from 'react';
import { idle, type FormState } from '#contract/site/form-state.ts';
import { Button } from '#ui/controls/button.tsx';
import { EmailField, Field, PasswordField } from '#ui/controls/field.tsx';
import { NeedsScripts } from '#ui/shell/no-scripts.tsx';
import { enterWith } from './enter-with.ts';
import { Refusal } from './refusal.tsx';
import { useRefusal } from './use-refusal.ts';

interface NewAccountFormProps {
  action: (state: FormState, data: FormData) => Promise<FormState>;
  /** The button's label. */
  act: string;
  to: string;
  token?: string;
  /** Initial values, for an invited person. */
  known?: { name: string; email: string };
  /** Further hidden fields. */
  children?: ReactNode;
}

export function NewAccountForm({ action, act, to, token, known, children }: NewAccountFormProps) {
  const [signInRefusal, setSignInRefusal] = useState<string | null>(null);
  const [state, send, pending] = useActionState(async (before: FormState, data: FormData) => {
    const after = await action(before, data);
    if (after.kind === 'done')
      setSignInRefusal(await enterWith(String(data.get('email')), String(data.get('password')), to));
    return after;
  }, idle);
  const { form, refused, refusalOf, general } = useRefusal(state);
  const typed = (name: 'name' | 'email') => refused?.values[name] ?? known?.[name] ?? '';

  return (
    <NeedsScripts to="create an account">
      <form ref={form} className="flex flex-col gap-4" action={send}>
        <Refusal message={general ?? refusalOf('token') ?? signInRefusal} />
        {token !== undefined && <input type="hidden" name="token" value={token} />}
        {children}
        <Field
          key={`name ${typed('name')}`}
          label="Name"
          name="name"
          autoComplete="name"
          required
          maxLength={80}
          autoFocus={state.kind === 'idle' && !known}
          defaultValue={typed('name')}
          refusal={refusalOf('name')}
        />
        <EmailField
          key={`email ${typed('email')}`}
          label="Email"
          name="email"
          autoComplete="username"
          required
          defaultValue={typed('email')}
          refusal={refusalOf('email')}
        />
        <PasswordField
          label="Password"
          name="password"
          autoComplete="new-password"
          required
          hint="At least 12 characters. A passphrase works well."
          refusal={refusalOf('password')}
        />
        <Button type="submit" look="primary" size="big" aria-disabled={pending || state.kind === 'done'}>
          {pending ? 'Creating account' : act}
        </Button>
      </form>
    </NeedsScripts>
  );
}
