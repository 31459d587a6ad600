import { useRef } from 'react';
import type { FormAction, FormDone } from '#contract/site/form-state.ts';
import { type FormHandle, useForm } from '#ui/controls/use-form.ts';
import { useEnterWith } from './use-enter-with.ts';

/** For a form that sets a password, and then signs in with its fields `email` and `password`. */
export function useEnteringForm(action: FormAction, to: () => string): FormHandle {
  // The action works only once, so after a failed sign-in, the button only signs in.
  const done = useRef<FormDone>(null);
  const enterWith = useEnterWith();
  const form = useForm(async (before, data) => {
    const after = done.current ?? (await action(before, data));
    if (after.kind !== 'done') return after;
    done.current = after;
    const why = await enterWith(String(data.get('email')), String(data.get('password')), to());
    return why ? { kind: 'refused', message: `${after.message} Couldn’t sign you in: ${why}`, values: {} } : after;
  });
  return { ...form, pending: form.pending || form.state.kind === 'done' };
}
