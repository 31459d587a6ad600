'use client';
/** A new password, given the current one or the provider's word. */
import { useActionState, useEffect } from 'react';
import { idle } from '#contract/site/form-state.ts';
import { changePassword } from '#server/people/account/actions.ts';
import { Button } from '#ui/controls/button.tsx';
import { PasswordField } from '#ui/controls/field.tsx';
import { Held } from '#ui/signs/status.tsx';
import { Refusal } from '../_enter/refusal.tsx';
import { useRefusal } from '../_enter/use-refusal.ts';
import { ProofField, useWaysIn } from './proof-field.tsx';

export function PasswordForm({ email }: { email: string }) {
  const { password } = useWaysIn();
  const [state, send, pending] = useActionState(changePassword, idle);
  const { form, refusalOf, general } = useRefusal(state);
  useEffect(() => {
    // The message may hold a warning, and appears below the button.
    if (state.kind === 'done') form.current?.querySelector('[role=status]')?.scrollIntoView({ block: 'nearest' });
  }, [form, state]);
  return (
    <form id="password" ref={form} action={send} className="flex max-w-96 flex-col gap-4">
      <Refusal message={general} />
      {/* Tells a password manager whose password this is. */}
      <input type="text" name="username" autoComplete="username" value={email} readOnly hidden />
      <ProofField refusal={refusalOf('current')} back="/settings#password" />
      <PasswordField
        label="New password"
        name="password"
        autoComplete="new-password"
        required
        hint="At least 12 characters. A passphrase works well."
        refusal={refusalOf('password')}
      />
      <div className="flex flex-wrap items-center gap-4">
        <Button type="submit" aria-disabled={pending}>
          {password === 'set' ? 'Change password' : 'Set password'}
        </Button>
        <span role="status" className="text-13">
          {state.kind === 'done' && (
            <Held small>
              <span className="whitespace-normal wrap-anywhere">{state.message}</span>
            </Held>
          )}
        </span>
      </div>
    </form>
  );
}
