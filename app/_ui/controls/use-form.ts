import { createContext, useActionState } from 'react';
import { type FormAction, type FormDone, type FormState, idle } from '#contract/site/form-state.ts';

export interface FormHandle {
  state: FormState;
  send: (data: FormData) => void;
  pending: boolean;
}

/** With `onDone`, the form needs scripts. */
export function useForm(action: FormAction, onDone?: (done: FormDone) => void): FormHandle {
  const actAndFollow: FormAction = async (_before, data) => {
    const after = await action(idle, data);
    if (after.kind === 'done') onDone?.(after);
    return after;
  };
  const [state, send, pending] = useActionState(onDone ? actAndFollow : action, idle);
  return { state, send, pending };
}

/** What a refused `Form` tells its fields, by their names. */
export const RefusedFields = createContext<Partial<Record<string, { value?: string; refusal?: string }>>>({});
