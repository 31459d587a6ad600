'use client';
/** Sets a new password from a one-time link, signs in with it, and goes to the page that the user first wanted. */
import { useActionState, useEffect, useRef, useState } from 'react';
import { type FormState, idle } from '#contract/site/form-state.ts';
import { setPasswordByLink } from '#server/people/account/password-actions.ts';
import { Button } from '#ui/controls/button.tsx';
import { PasswordField } from '#ui/controls/field.tsx';
import { NeedsScripts } from '#ui/shell/no-scripts.tsx';
import { enterWith } from './enter-with.ts';
import { Refusal } from './refusal.tsx';
import { takeWayBack } from './way-back.ts';

export function NewPasswordForm({ token, email }: { token: string; email: string }) {
  const form = useRef<HTMLFormElement>(null);
  const [signInRefusal, setSignInRefusal] = useState<string | null>(null);
  const [state, send, pending] = useActionState(async (before: FormState, data: FormData) => {
    const after = await setPasswordByLink(before, data);
    if (after.kind === 'done') {
      const refusal = await enterWith(email, String(data.get('password')), takeWayBack());
      if (refusal !== null) setSignInRefusal(`${after.message} Couldn’t sign you in: ${refusal}`);
    }
    return after;
  }, idle);
  const refused = state.kind === 'refused' ? state : null;
  const ofPassword = refused?.field === 'password' ? refused.message : undefined;
  useEffect(() => {
    if (ofPassword) form.current?.querySelector<HTMLInputElement>('[name="password"]')?.focus();
  }, [refused, ofPassword]);
  return (
    <NeedsScripts to="set a new password">
      <form ref={form} className="flex flex-col gap-4" action={send}>
        <Refusal message={refused && !ofPassword ? refused.message : signInRefusal} />
        <input type="hidden" name="token" value={token} />
        {/* Tells a password manager whose password this is. */}
        <input type="text" name="username" autoComplete="username" value={email} readOnly hidden />
        <PasswordField
          label="New password"
          name="password"
          autoComplete="new-password"
          required
          autoFocus
          hint="At least 12 characters. A passphrase works well."
          refusal={ofPassword}
        />
        <Button type="submit" look="primary" size="big" aria-disabled={pending || state.kind === 'done'}>
          {pending ? 'Setting password' : 'Set password'}
        </Button>
      </form>
    </NeedsScripts>
  );
}
