'use client';
/** Ends every session of the account, this one too, at once. */
import { useActionState, useEffect } from 'react';
import { idle } from '#contract/site/form-state.ts';
import { signOutEverywhere } from '#server/people/account/actions.ts';
import { Button } from '#ui/controls/button.tsx';
import { Refusal } from '../_enter/refusal.tsx';

export function SignOutEverywhere() {
  const [state, send, pending] = useActionState(signOutEverywhere, idle);
  useEffect(() => {
    if (state.kind === 'done') window.location.assign('/sign-in');
  }, [state]);
  return (
    <form action={send} className="flex flex-col items-start gap-3">
      <p className="text-ink-2">Signs you out on every device, including this one. Your submitted work is kept.</p>
      <Refusal message={state.kind === 'refused' ? state.message : null} />
      <Button type="submit" aria-disabled={pending || state.kind === 'done'}>
        Sign out everywhere
      </Button>
    </form>
  );
}
