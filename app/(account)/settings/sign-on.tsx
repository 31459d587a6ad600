'use client';
/** Links the account to the provider, or unlinks it. */
import { useState } from 'react';
import { signOnPath } from '#contract/account/sign-on-path.ts';
import type { Decision } from '#domain/decision.ts';
import { unlinkSignOn } from '#server/people/sign-on/actions.ts';
import { Button, buttonClass } from '#ui/controls/button.tsx';
import { PasswordField } from '#ui/controls/field.tsx';
import { Told } from '#ui/controls/told.tsx';
import { type FormHandle, useForm } from '#ui/controls/use-form.ts';
import { InlineForm } from './inline-form.tsx';
import { useWaysIn } from './proof-field.tsx';

export function SignOn({ name, unlinking }: { name: string; unlinking: Decision }) {
  const { provider } = useWaysIn();
  const form = useForm(unlinkSignOn);
  return (
    <div className="flex flex-col items-start gap-3">
      {provider === null ? (
        <>
          {form.state.kind === 'done' ? (
            <Told outcome={form.state} />
          ) : (
            <p className="text-ink-2">Link your account to sign in with {name}.</p>
          )}
          <a href={signOnPath('link', '/settings')} className={buttonClass()}>
            Link account
          </a>
        </>
      ) : (
        <>
          <p className="wrap-anywhere">
            Linked to {name}
            {provider.email && ` as ${provider.email}`}.
          </p>
          {unlinking.kind === 'allowed' ? (
            <Unlink form={form} />
          ) : (
            <p className="text-13 text-ink-2">{unlinking.message}</p>
          )}
        </>
      )}
    </div>
  );
}

function Unlink({ form }: { form: FormHandle }) {
  const [shown, setShown] = useState<'button' | 'form' | 'left'>('button');
  if (shown !== 'form')
    return (
      <Button autoFocus={shown === 'left'} onClick={() => setShown('form')}>
        Unlink
      </Button>
    );
  return (
    <InlineForm form={form} act="Unlink" onLeave={() => setShown('left')}>
      <PasswordField label="Current password" name="current" autoComplete="current-password" required autoFocus />
    </InlineForm>
  );
}
