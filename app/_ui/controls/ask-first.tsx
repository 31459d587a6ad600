'use client';
/** A button that explains the consequences in a dialog, and acts only after confirmation. */
import { useRouter } from 'next/navigation';
import { type ReactNode, useActionState, useState } from 'react';
import { type FormState, idle } from '#contract/site/form-state.ts';
import { Button, buttonClass } from './button.tsx';
import { Dialog } from './dialog.tsx';

interface AskFirstProps {
  /** The opening button's label. `name` is for screen readers, if several buttons share a label. */
  label: ReactNode;
  name?: string;
  quiet?: boolean;
  question: ReactNode;
  /** The consequences, in a sentence or two. */
  children: ReactNode;
  /** The labels of the confirm and cancel buttons. */
  yes: string;
  no?: string;
  action: (state: FormState, data: FormData) => Promise<FormState>;
  fields: Readonly<Record<string, string>>;
  /** Called after success. The page refreshes in any case. */
  onDone?: (message: string) => void;
}

export function AskFirst({ label, name, quiet, question, children, yes, no, action, fields, onDone }: AskFirstProps) {
  const [asking, setAsking] = useState(false);
  return (
    <>
      <button
        type="button"
        className={buttonClass({ look: quiet ? 'ghost' : undefined })}
        aria-label={name}
        onClick={() => setAsking(true)}
      >
        {label}
      </button>
      {asking && (
        <Question
          question={question}
          yes={yes}
          no={no}
          action={action}
          fields={fields}
          onDone={onDone}
          onClose={() => setAsking(false)}
        >
          {children}
        </Question>
      )}
    </>
  );
}

type QuestionProps = Omit<AskFirstProps, 'label' | 'name' | 'quiet'> & { onClose: () => void };

/** The dialog alone, for callers that open it without a button. */
export function Question({ question, children, yes, no = 'Cancel', action, fields, onDone, onClose }: QuestionProps) {
  const router = useRouter();
  const [state, send, pending] = useActionState(async (before: FormState, data: FormData) => {
    const after = await action(before, data);
    if (after.kind === 'done') {
      onClose();
      onDone?.(after.message);
      router.refresh();
    }
    return after;
  }, idle);
  return (
    <Dialog title={question} onClose={onClose} className="w-[30rem]">
      <form action={send}>
        <div className="mt-2 grid gap-2 text-14 wrap-anywhere text-ink-2">{children}</div>
        {state.kind === 'refused' && (
          <p role="alert" className="note note-shu mt-3">
            {state.message}
          </p>
        )}
        {Object.entries(fields).map(([field, value]) => (
          <input key={field} type="hidden" name={field} value={value} />
        ))}
        <p className="mt-4 flex flex-wrap gap-2">
          <Button type="submit" look="primary" aria-disabled={pending}>
            {yes}
          </Button>
          <Button data-first-focus onClick={onClose}>
            {no}
          </Button>
        </p>
      </form>
    </Dialog>
  );
}
