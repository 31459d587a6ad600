'use client';
/** The user's name and email, each editable in place. */
import { useSearchParams } from 'next/navigation';
import { changeEmailByForm, changeNameByForm } from '#server/people/account/details-actions.ts';
import { EmailField, Field } from '#ui/controls/field.tsx';
import { Detail, Line } from './detail.tsx';
import { ProofField, useWaysIn } from './proof-field.tsx';

const proof = (refusal?: string) => <ProofField refusal={refusal} back="/settings?change=email" />;

export function AccountDetails({ name, email, role }: { name: string; email: string; role: string }) {
  const { password, provider } = useWaysIn();
  const isBackFromProvider = useSearchParams().get('change') === 'email' && provider?.proved;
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
      <Detail term="Email" value={email} act="Change email" action={changeEmailByForm} startsOpen={isBackFromProvider}>
        {(typed, refusalOf) => (
          <>
            {/* The trip to the provider would lose what was typed before it. */}
            {password !== 'set' && proof(refusalOf('current'))}
            <EmailField
              key={typed('email')}
              label="New email"
              name="email"
              autoComplete="username"
              required
              autoFocus
              defaultValue={typed('email')}
              refusal={refusalOf('email')}
              hint={
                password === 'set' ? 'Used to sign in, and shown to your instructors.' : 'Shown to your instructors.'
              }
            />
            {password === 'set' && proof(refusalOf('current'))}
          </>
        )}
      </Detail>
      <Line term="Role">
        <dd>{role}</dd>
      </Line>
    </dl>
  );
}
