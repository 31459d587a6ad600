import { useEffect, useRef } from 'react';
import type { FormField, FormState } from '#contract/site/form-state.ts';

/** Splits a form's refusal by field, and focuses the refused field. Give `form` to the form as its ref. */
export function useRefusal(state: FormState) {
  const form = useRef<HTMLFormElement>(null);
  const refused = state.kind === 'refused' ? state : null;
  useEffect(() => {
    if (refused?.field) form.current?.querySelector<HTMLElement>(`[name="${refused.field}"]`)?.focus();
  }, [refused]);
  const refusalOf = (field: FormField) => (refused?.field === field ? refused.message : undefined);
  return { form, refused, refusalOf, general: refused && !refused.field ? refused.message : null };
}
