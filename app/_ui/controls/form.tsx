'use client';
/** A form that posts to a server action. After a refusal, it says why, and keeps what was typed, except passwords. */
import { type ComponentProps, type ReactNode, useEffect, useRef } from 'react';
import type { FormAction } from '#contract/site/form-state.ts';
import { Button, type ButtonLook } from './button.tsx';
import { Refusal } from './refusal.tsx';
import { type FormHandle, RefusedFields, useForm } from './use-form.ts';

interface FormProps extends Omit<ComponentProps<'form'>, 'action' | 'hidden' | 'ref'>, ButtonLook {
  form: FormHandle;
  /** The button's label. */
  act: string;
  /** What stands next to the button. */
  beside?: ReactNode;
  hidden?: Readonly<Record<string, string>>;
  /** The names of the `Field`s that show their own refusals. Any other refusal stands above the button. */
  typed?: readonly string[];
}

export function Form({ form, act, look, size, beside, hidden = {}, typed = [], children, ...rest }: FormProps) {
  const element = useRef<HTMLFormElement>(null);
  const refused = form.state.kind === 'refused' ? form.state : null;
  const refusalOf = (name: string) => (refused?.field === name ? refused.message : undefined);
  const fields = typed.map((name) => [name, { value: refused?.values[name], refusal: refusalOf(name) }]);
  useEffect(() => element.current!.addEventListener('reset', keepIfRefused), []);
  useEffect(() => {
    // The answer may appear below the window's edge.
    if (form.state.kind !== 'idle') element.current!.lastElementChild!.scrollIntoView({ block: 'nearest' });
    if (form.state.kind === 'refused') focusFault(element.current!);
  }, [form.state]);
  return (
    <form
      {...rest}
      ref={element}
      action={form.send}
      onSubmit={(event) => form.pending && event.preventDefault()}
      data-state={form.state.kind}
      className={`flex flex-col gap-4 ${rest.className ?? ''}`}
    >
      {Object.entries(hidden).map(([name, value]) => (
        <input key={name} type="hidden" name={name} value={value} />
      ))}
      <RefusedFields value={Object.fromEntries(fields)}>{children}</RefusedFields>
      <Refusal message={refused && !typed.some(refusalOf) ? refused.message : null} />
      <div className={size === 'big' ? 'grid' : 'flex flex-wrap items-center gap-2'}>
        <Button type="submit" look={look} size={size} aria-disabled={form.pending}>
          {act}
        </Button>
        {beside}
      </div>
    </form>
  );
}

/** React resets a form after every action, at a moment when it calls no handler of its own. */
function keepIfRefused(this: HTMLFormElement, reset: Event): void {
  if (this.dataset['state'] === 'refused') reset.preventDefault();
  for (const field of this.querySelectorAll<HTMLInputElement>('[autocomplete$=password], [data-once]'))
    field.value = '';
}

function focusFault(form: HTMLFormElement): void {
  const find = (selector: string) => form.querySelector<HTMLElement>(selector);
  (find('input[aria-invalid]') ?? find('[autocomplete=current-password]'))?.focus();
}

/** A `Form` that tells of its success beside its button. It works without scripts. */
export function ActionForm({ action, ...props }: Omit<FormProps, 'form' | 'beside'> & { action: FormAction }) {
  const form = useForm(action);
  const status = (
    <p role="status" className="text-13 wrap-anywhere text-ink-2">
      {form.state.kind === 'done' && form.state.message}
    </p>
  );
  return <Form form={form} beside={status} {...props} />;
}
