'use client';
/** Sets a new password from a one-time link, signs in with it, and goes to the page that the user first wanted. */
import { setPasswordByLink } from '#server/people/account/password-actions.ts';
import { NewPasswordField } from '#ui/controls/field.tsx';
import { Form } from '#ui/controls/form.tsx';
import { NeedsScripts } from '#ui/shell/no-scripts.tsx';
import { useEnteringForm } from './use-entering-form.ts';
import { takeWayBack } from './way-back.ts';

export function NewPasswordForm({ token, email }: { token: string; email: string }) {
  const form = useEnteringForm(setPasswordByLink, takeWayBack);
  const act = form.pending ? 'Setting password' : 'Set password';
  return (
    <NeedsScripts to="set a new password">
      <Form form={form} act={act} look="primary" size="big" hidden={{ token }} typed={['password']}>
        {/* Also tells a password manager whose password this is. */}
        <input type="text" name="email" autoComplete="username" value={email} readOnly hidden />
        <NewPasswordField label="New password" autoFocus />
      </Form>
    </NeedsScripts>
  );
}
