'use client';
/** The user's name and email, each editable in place. */
import { useSearchParams } from 'next/navigation';
import { changeEmailByForm, changeNameByForm } from '#server/people/account/details-actions.ts';
import { EmailField, Field } from '#ui/controls/field.tsx';
import { Detail, Line } from './detail.tsx';
import { ProofField, useWaysIn } from './proof-field.tsx';

const proof = <ProofField back="/settings?change=email" />;

export function AccountDetails({ name, email, role }: { name: string; email: string; role: string }) {
  const { password, provider } = useWaysIn();
  const isBackFromProvider = useSearchParams().get('change') === 'email' && provider?.proved;
  return (
    <dl>
      <Detail term="Name" value={name} act="Change name" action={changeNameByForm}>
        <Field
          label="New name"
          name="name"
          autoComplete="name"
          required
          maxLength={80}
          autoFocus
          defaultValue={name}
          hint="Shown to your instructors and on any new records."
        />
      </Detail>
      <Detail term="Email" value={email} act="Change email" action={changeEmailByForm} startsOpen={isBackFromProvider}>
        {/* The trip to the provider would lose what was typed before it. */}
        {password !== 'set' && proof}
        <EmailField
          label="New email"
          name="email"
          autoComplete="username"
          required
          autoFocus
          hint={password === 'set' ? 'Used to sign in, and shown to your instructors.' : 'Shown to your instructors.'}
        />
        {password === 'set' && proof}
      </Detail>
      <Line term="Role">
        <dd>{role}</dd>
      </Line>
    </dl>
  );
}
