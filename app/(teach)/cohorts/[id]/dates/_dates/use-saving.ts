'use client';
/** Sends the course form, and sends it again once the instructor has confirmed what it does to learners' points. */
import { startTransition, useActionState, useRef, useState, type SubmitEvent } from 'react';
import { idle } from '#contract/site/form-state.ts';
import type { Preview } from '#contract/teaching/point-changes.ts';
import { setDatesByForm, type CourseFormState } from '#server/cohorts/assignment/actions.ts';
import { useRefresh } from '#ui/browser/use-refresh.ts';

export function useSaving() {
  const { refreshing, refreshNow } = useRefresh();
  const sent = useRef<FormData>(null);
  const [declined, setDeclined] = useState<Preview>();
  const [answer, send, pending] = useActionState<CourseFormState, FormData>(async (_before, data) => {
    sent.current = data;
    // The last answer is not sent along, because a large cohort's preview would exceed the request's limit.
    const after = await setDatesByForm(idle, data);
    // Refresh even after an error, to show what others have saved meanwhile.
    refreshNow();
    return after;
  }, idle);
  // After its own action React resets a form, which would show every checkbox as it first was.
  const submit = (event: SubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    const data = new FormData(event.currentTarget);
    startTransition(() => send(data));
  };
  // The previewed fields go again: those of the refreshed form would overwrite a colleague's change without asking.
  const confirm = (confirmation: string) => {
    const data = sent.current!;
    data.set('confirmation', confirmation);
    startTransition(() => send(data));
  };
  return {
    state: answer.preview ? idle : answer,
    preview: answer.preview === declined ? undefined : answer.preview,
    pending,
    busy: pending || refreshing,
    send,
    submit,
    confirm,
    decline: () => setDeclined(answer.preview),
  };
}
