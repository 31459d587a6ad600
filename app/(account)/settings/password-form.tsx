'use client';
/** A new password, given the current one or the provider's word. */
import { changePassword } from '#server/people/account/actions.ts';
import { NewPasswordField } from '#ui/controls/field.tsx';
import { ActionForm } from '#ui/controls/form.tsx';
import { ProofField, useWaysIn } from './proof-field.tsx';

export function PasswordForm({ email }: { email: string }) {
  const act = useWaysIn().password === 'set' ? 'Change password' : 'Set password';
  return (
    <ActionForm id="password" action={changePassword} act={act} typed={['current', 'password']} className="max-w-96">
      {/* Tells a password manager whose password this is. */}
      <input type="text" name="username" autoComplete="username" value={email} readOnly hidden />
      <ProofField back="/settings#password" />
      <NewPasswordField label="New password" />
    </ActionForm>
  );
}
