'use client';
/** The form of one of a launch's steps. */
import { type ReactNode, useActionState } from 'react';
import { Refusal } from '#app/(account)/_enter/refusal.tsx';
import { type FormState, idle } from '#contract/site/form-state.ts';
import { Button } from '#ui/controls/button.tsx';
import { Told } from '#ui/controls/told.tsx';
import { signOut } from '#ui/shell/auth-client.ts';

interface LaunchFormProps {
  action: (state: FormState, data: FormData) => Promise<FormState>;
  launch: string;
  /** The button's label. */
  act: string;
  children: ReactNode;
}

/** React resets a form after its action, which would discard what was typed before a refusal. */
const keepTyped = (form: HTMLFormElement | null): void =>
  form?.addEventListener('reset', (event) => event.preventDefault());

export function LaunchForm({ action, launch, act, children }: LaunchFormProps) {
  const [state, send, pending] = useActionState(async (before: FormState, data: FormData) => {
    const after = await action(before, data);
    // The next page needs its own content security policy. Some browsers do not let a tab close itself.
    if (after.kind === 'done' && after.next) window.location.replace(after.next);
    else if (after.kind === 'done') window.close();
    return after;
  }, idle);
  if (state.kind === 'done') return !state.next && <Told outcome={state} />;
  return (
    <form
      ref={keepTyped}
      action={send}
      onSubmit={(event) => pending && event.preventDefault()}
      className="flex flex-col gap-4"
    >
      <input type="hidden" name="launch" value={launch} />
      {children}
      <Refusal message={state.kind === 'refused' ? state.message : null} />
      <Button type="submit" look="primary" size="big" aria-disabled={pending}>
        {act}
      </Button>
    </form>
  );
}

export const SignOut = ({ launch }: { launch: string }) => (
  <Button onClick={() => void signOut(`/lti/${launch}`)}>Not you? Sign out</Button>
);
