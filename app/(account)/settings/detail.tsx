'use client';
/** One account detail. "Change" replaces it with a form, and the focus returns when the form closes. */
import { useRouter } from 'next/navigation';
import { type ReactNode, useActionState, useEffect, useRef, useState } from 'react';
import { type FormField, type FormState, idle } from '#contract/site/form-state.ts';
import { Button } from '#ui/controls/button.tsx';
import { Told } from '#ui/controls/told.tsx';
import { Refusal } from '../_enter/refusal.tsx';
import { useRefusal } from '../_enter/use-refusal.ts';

type Action = (state: FormState, data: FormData) => Promise<FormState>;

interface DetailProps {
  term: string;
  value: string;
  /** The submit button's label. */
  act: string;
  action: Action;
  startsOpen?: boolean;
  /** Renders the form's fields, given the values and errors of a refused submit. */
  children: (
    typed: (name: string) => string | undefined,
    refusalOf: (field: FormField) => string | undefined,
  ) => ReactNode;
}

export function Detail({ term, value, act, action, startsOpen, children }: DetailProps) {
  const [shown, setShown] = useState<{ kind: 'value' | 'form' | 'left' } | { kind: 'told'; message: string }>({
    kind: startsOpen ? 'form' : 'value',
  });
  const change = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (shown.kind === 'left') change.current?.focus();
  }, [shown]);
  return (
    <Line term={term}>
      <dd className="min-w-0 flex-1">
        <bdi className="wrap-anywhere">{value}</bdi>
        {shown.kind === 'told' && <Told outcome={shown} />}
        {shown.kind === 'form' && (
          <ChangeForm
            act={act}
            action={action}
            children={children}
            onLeave={() => setShown({ kind: 'left' })}
            onDone={(message) => setShown({ kind: 'told', message })}
          />
        )}
      </dd>
      {shown.kind !== 'form' && (
        <dd>
          <Button ref={change} aria-label={act} onClick={() => setShown({ kind: 'form' })}>
            Change
          </Button>
        </dd>
      )}
    </Line>
  );
}

export function Line({ term, children }: { term: string; children: ReactNode }) {
  return (
    <div className="flex min-h-10 items-start gap-4 border-b border-line py-2 first:pt-0 last:border-b-0">
      <dt className="w-14 shrink-0 text-ink-3">{term}</dt>
      {children}
    </div>
  );
}

type ChangeFormProps = Pick<DetailProps, 'act' | 'action' | 'children'> & {
  onLeave: () => void;
  onDone: (message: string) => void;
};

function ChangeForm({ act, action, children, onLeave, onDone }: ChangeFormProps) {
  const router = useRouter();
  const [state, send, pending] = useActionState(async (before: FormState, data: FormData) => {
    const after = await action(before, data);
    if (after.kind === 'done') {
      onDone(after.message);
      router.refresh();
    }
    return after;
  }, idle);
  const { form, refused, refusalOf, general } = useRefusal(state);
  return (
    <form ref={form} action={send} className="mt-3 mb-2 flex max-w-96 flex-col gap-4">
      <Refusal message={general} />
      {children((name) => refused?.values[name], refusalOf)}
      <SendOrCancel act={act} pending={pending} onLeave={onLeave} />
    </form>
  );
}

export const SendOrCancel = ({ act, pending, onLeave }: { act: string; pending: boolean; onLeave: () => void }) => (
  <div className="flex flex-wrap gap-2">
    <Button type="submit" aria-disabled={pending}>
      {act}
    </Button>
    <Button look="ghost" onClick={onLeave}>
      Cancel
    </Button>
  </div>
);
