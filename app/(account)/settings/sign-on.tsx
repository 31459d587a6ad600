'use client';
/** Links the account to the provider, or unlinks it. */
import { useActionState, useState } from 'react';
import { signOnPath } from '#contract/account/sign-on-path.ts';
import { idle, type FormState } from '#contract/site/form-state.ts';
import type { Decision } from '#domain/decision.ts';
import { unlinkSignOn } from '#server/people/sign-on/actions.ts';
import { Button, buttonClass } from '#ui/controls/button.tsx';
import { PasswordField } from '#ui/controls/field.tsx';
import { Told } from '#ui/controls/told.tsx';
import { Refusal } from '../_enter/refusal.tsx';
import { useWaysIn } from './proof-field.tsx';

export function SignOn({ name, unlinking }: { name: string; unlinking: Decision }) {
  const { provider } = useWaysIn();
  const [state, send] = useActionState(unlinkSignOn, idle);
  return (
    <div className="flex flex-col items-start gap-3">
      {provider === null ? (
        <>
          {state.kind === 'done' ? (
            <Told outcome={state} />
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
            <Unlink state={state} send={send} />
          ) : (
            <p className="text-13 text-ink-2">{unlinking.message}</p>
          )}
        </>
      )}
    </div>
  );
}

function Unlink({ state, send }: { state: FormState; send: (data: FormData) => void }) {
  const [shown, setShown] = useState<'button' | 'form' | 'left'>('button');
  if (shown !== 'form')
    return (
      <Button autoFocus={shown === 'left'} onClick={() => setShown('form')}>
        Unlink
      </Button>
    );
  return (
    <form action={send} className="flex w-full max-w-96 flex-col gap-4">
      <Refusal message={state.kind === 'refused' ? state.message : null} />
      <PasswordField label="Current password" name="current" autoComplete="current-password" required autoFocus />
      <div className="flex flex-wrap gap-2">
        <Button type="submit">Unlink</Button>
        <Button look="ghost" onClick={() => setShown('left')}>
          Cancel
        </Button>
      </div>
    </form>
  );
}
