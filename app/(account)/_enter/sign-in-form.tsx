'use client';
/** Email and password. After an error, the values stay and the password gets the focus. */
import { type FormEvent, useRef, useState } from 'react';
import { useAwake } from '#ui/browser/use-awake.ts';
import { Button } from '#ui/controls/button.tsx';
import { EmailField, PasswordField } from '#ui/controls/field.tsx';
import { Refusal } from '#ui/controls/refusal.tsx';
import { NeedsScripts } from '#ui/shell/no-scripts.tsx';
import { useEnterWith } from './use-enter-with.ts';

export function SignInForm({ to }: { to: string }) {
  const [state, setState] = useState<{ kind: 'idle' } | { kind: 'sending' } | { kind: 'refused'; message: string }>({
    kind: 'idle',
  });
  // Until the scripts have arrived, the browser would post the form to the page, which would come back empty.
  const awake = useAwake();
  const enterWith = useEnterWith();
  const password = useRef<HTMLInputElement>(null);

  const onSubmit = async (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const data = new FormData(event.currentTarget);
    setState({ kind: 'sending' });
    const refusal = await enterWith(String(data.get('email')), String(data.get('password')), to);
    if (refusal === null) return;
    setState({ kind: 'refused', message: refusal });
    password.current?.focus();
    password.current?.select();
  };

  return (
    <NeedsScripts to="sign in">
      <form className="flex flex-col gap-4" method="post" onSubmit={(event) => void onSubmit(event)}>
        <Refusal message={state.kind === 'refused' ? state.message : null} />
        <EmailField label="Email" name="email" autoComplete="username" required autoFocus />
        <PasswordField
          ref={password}
          label="Password"
          name="password"
          autoComplete="current-password"
          required
          aria-invalid={state.kind === 'refused' ? true : undefined}
        />
        <Button type="submit" look="primary" size="big" disabled={!awake} aria-disabled={state.kind === 'sending'}>
          {state.kind === 'sending' ? 'Signing in' : 'Sign in'}
        </Button>
      </form>
    </NeedsScripts>
  );
}
