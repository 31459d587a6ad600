'use client';
/** A button that explains the consequences in a dialog, and acts only after confirmation. */
import { useRouter } from 'next/navigation';
import { type ReactNode, useState } from 'react';
import type { FormAction } from '#contract/site/form-state.ts';
import { Button } from './button.tsx';
import { Dialog } from './dialog.tsx';
import { Form } from './form.tsx';
import { useForm } from './use-form.ts';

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
  action: FormAction;
  fields: Readonly<Record<string, string>>;
  /** Called after success. The page refreshes in any case. */
  onDone?: (message: string) => void;
}

export function AskFirst({ label, name, quiet, ...question }: AskFirstProps) {
  const [asking, setAsking] = useState(false);
  return (
    <>
      <Button look={quiet ? 'ghost' : undefined} aria-label={name} onClick={() => setAsking(true)}>
        {label}
      </Button>
      {asking && <Question {...question} onClose={() => setAsking(false)} />}
    </>
  );
}

type QuestionProps = Omit<AskFirstProps, 'label' | 'name' | 'quiet'> & { onClose: () => void };

/** The dialog alone, for callers that open it without a button. */
export function Question({ question, children, yes, no = 'Cancel', action, fields, onDone, onClose }: QuestionProps) {
  const router = useRouter();
  const form = useForm(action, ({ message }) => {
    onClose();
    onDone?.(message);
    router.refresh();
  });
  const cancel = (
    <Button data-first-focus onClick={onClose}>
      {no}
    </Button>
  );
  return (
    <Dialog title={question} onClose={onClose} className="w-[30rem]">
      <Form form={form} act={yes} look="primary" hidden={fields} beside={cancel}>
        <div className="mt-2 grid gap-2 text-14 wrap-anywhere text-ink-2">{children}</div>
      </Form>
    </Dialog>
  );
}
