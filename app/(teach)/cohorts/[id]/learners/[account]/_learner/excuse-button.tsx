'use client';
/** Excuses lateness in one kata. The same button takes that back, so it asks no question and keeps the focus. */
import { useRouter } from 'next/navigation';
import { useActionState } from 'react';
import { idle, type FormState } from '#contract/site/form-state.ts';
import { setExcuseByForm } from '#server/gradebook/actions.ts';
import { Button } from '#ui/controls/button.tsx';

interface ExcuseButtonProps {
  cohort: string;
  account: string;
  kata: string;
  title: string;
  excused: boolean;
}

export function ExcuseButton({ title, excused, ...fields }: ExcuseButtonProps) {
  const router = useRouter();
  const [state, send, pending] = useActionState(async (before: FormState, data: FormData) => {
    const after = await setExcuseByForm(before, data);
    if (after.kind === 'done') router.refresh();
    return after;
  }, idle);
  return (
    <form action={send} className="grid flex-none justify-items-end print:hidden">
      {Object.entries({ ...fields, excused: excused ? 'no' : 'yes' }).map(([name, value]) => (
        <input key={name} type="hidden" name={name} value={value} />
      ))}
      <Button
        type="submit"
        look="ghost"
        className="relative -my-0.5 -mr-2 h-6 px-2 text-12 text-ai -outline-offset-2 after:absolute after:inset-x-0 after:-inset-y-2.5"
        aria-disabled={pending}
        aria-label={excused ? `Withdraw excuse for ${title}` : `Excuse lateness in ${title}`}
      >
        {excused ? 'Withdraw excuse' : 'Excuse lateness'}
      </Button>
      <p aria-live="polite" className={state.kind === 'refused' ? 'mt-2 max-w-40 text-right text-shu' : 'sr-only'}>
        {'message' in state && state.message}
      </p>
    </form>
  );
}
