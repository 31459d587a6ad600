'use client';
/** The user's name and email, each editable in place. */
import { changeEmailByForm, changeNameByForm } from '../../_server/account/details-actions.ts';
import { EmailField, Field, PasswordField } from '../_enter/field.tsx';
import { Detail, Line } from './detail.tsx';

export function AccountDetails({ name, email, role }: { name: string; email: string; role: string }) {
  return (
    <dl>
      <Detail term="Name" value={name} act="Change name" action={changeNameByForm}>
        {(typed, refusalOf) => (
          <Field
            key={typed('name')}
            label="New name"
            name="name"
            autoComplete="name"
            required
            maxLength={80}
            autoFocus
            defaultValue={typed('name') ?? name}
            refusal={refusalOf('name')}
            hint="Shown to your instructors and on any new records of completion."
          />
        )}
      </Detail>
      <Detail term="Email" value={email} act="Change email" action={changeEmailByForm}>
        {(typed, refusalOf) => (
          <>
            <EmailField
              key={typed('email')}
              label="New email"
              name="email"
              autoComplete="username"
              required
              autoFocus
              defaultValue={typed('email')}
              refusal={refusalOf('email')}
              hint="Used to sign in, and shown to your instructors."
            />
            <PasswordField
              label="Current password"
              name="current"
              autoComplete="current-password"
              required
              refusal={refusalOf('current')}
            />
          </>
        )}
      </Detail>
      <Line term="Role">
        <dd>{role}</dd>
      </Line>
    </dl>
  );
}
