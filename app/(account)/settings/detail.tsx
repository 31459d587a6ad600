'use client';
/** One account detail. "Change" replaces it with a form, and the focus returns when the form closes. */
import { useRouter } from 'next/navigation';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import type { FormAction } from '#contract/site/form-state.ts';
import { Button } from '#ui/controls/button.tsx';
import { Told } from '#ui/controls/told.tsx';
import { useForm } from '#ui/controls/use-form.ts';
import { InlineForm } from './inline-form.tsx';

interface DetailProps {
  term: string;
  value: string;
  /** The submit button's label. */
  act: string;
  action: FormAction;
  startsOpen?: boolean;
  /** The form's fields. */
  children: ReactNode;
}

export function Detail({ term, value, startsOpen, ...form }: DetailProps) {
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
            {...form}
            onLeave={() => setShown({ kind: 'left' })}
            onDone={(message) => setShown({ kind: 'told', message })}
          />
        )}
      </dd>
      {shown.kind !== 'form' && (
        <dd>
          <Button ref={change} aria-label={form.act} onClick={() => setShown({ kind: 'form' })}>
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

function ChangeForm({ action, onDone, ...props }: ChangeFormProps) {
  const router = useRouter();
  const form = useForm(action, ({ message }) => {
    onDone(message);
    router.refresh();
  });
  return <InlineForm form={form} className="mt-3 mb-2 max-w-96" {...props} />;
}
