'use client';
/** Creates an account and signs in. The first account needs the token from the printed link. */
import type { FormAction } from '#contract/site/form-state.ts';
import { EmailField, Field, NewPasswordField } from '#ui/controls/field.tsx';
import { Form } from '#ui/controls/form.tsx';
import { NeedsScripts } from '#ui/shell/no-scripts.tsx';
import { useEnteringForm } from './use-entering-form.ts';

interface NewAccountFormProps {
  action: FormAction;
  /** The button's label. */
  act: string;
  to: string;
  token?: string;
  /** Initial values, for an invited person. */
  known?: { name: string; email: string };
}

export function NewAccountForm({ action, act, to, token, known }: NewAccountFormProps) {
  const form = useEnteringForm(action, () => to);
  const label = form.pending ? 'Creating account' : act;
  return (
    <NeedsScripts to="create an account">
      <Form form={form} act={label} look="primary" size="big" typed={['name', 'email', 'password']}>
        {token !== undefined && <input type="hidden" name="token" value={token} />}
        <Field
          label="Name"
          name="name"
          autoComplete="name"
          required
          maxLength={80}
          autoFocus={!known}
          defaultValue={known?.name}
        />
        <EmailField label="Email" name="email" autoComplete="username" required defaultValue={known?.email} />
        <NewPasswordField label="Password" />
      </Form>
    </NeedsScripts>
  );
}
