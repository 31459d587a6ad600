'use client';
/** Asks for a new token's name, scope and lifetime. */
import { ChevronDown } from 'lucide-react';
import { useActionState, useEffect } from 'react';
import { lifetimesDays, type Scope } from '#contract/api/token.ts';
import { type FormState, idle } from '#contract/site/form-state.ts';
import { createTokenByForm } from '#server/people/token/actions.ts';
import { Field } from '#ui/controls/field.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import { Refusal } from '../_enter/refusal.tsx';
import { useRefusal } from '../_enter/use-refusal.ts';
import { SendOrCancel } from './detail.tsx';
import { ProofField, useWaysIn } from './proof-field.tsx';

export const formAnchor = 'new-token';

export const scopeWords: Record<Scope, { name: string; does: string }> = {
  practise: { name: 'Practise', does: 'Submits practice, which earns no points, and reads only your own work.' },
  read: { name: 'Read', does: 'Reads your work, and that of any cohorts you manage.' },
  push: { name: 'Push', does: 'Uploads katas to the cohorts you lead, with “kata push”. It reads nobody’s work.' },
};

interface TokenFormProps {
  scopes: readonly Scope[];
  onDone: (done: Extract<FormState, { kind: 'done' }>) => void;
  onLeave: () => void;
}

export function TokenForm({ scopes, onDone, onLeave }: TokenFormProps) {
  const [state, send, pending] = useActionState(async (before: FormState, data: FormData) => {
    // A second press waits for the first, and must not create a second token.
    if (before.kind === 'done') return before;
    const after = await createTokenByForm(idle, data);
    if (after.kind === 'done') onDone(after);
    return after;
  }, idle);
  const { form, refused, refusalOf, general } = useRefusal(state);
  useEffect(() => {
    // The focus alone would leave a field's error below the window's edge.
    form.current?.scrollIntoView({ block: 'nearest' });
    if (!refused?.field) form.current?.querySelector<HTMLElement>('a, input')?.focus();
  }, [form, refused]);
  const { name, scope = 'practise', days = '90' } = refused?.values ?? {};
  // Confirming with a provider leaves the page, so it comes before anything is typed.
  const provesFirst = useWaysIn().provider !== null;
  const proof = <ProofField refusal={refusalOf('current')} back={`/settings#${formAnchor}`} />;
  return (
    <form ref={form} action={send} aria-label="New token" className="flex max-w-96 flex-col gap-4">
      <Refusal message={general} />
      {provesFirst && proof}
      <Field
        label="Token name"
        name="name"
        autoComplete="off"
        required
        maxLength={80}
        defaultValue={name}
        refusal={refusalOf('name')}
        hint="Where you’ll use it, such as “Laptop”."
      />
      <fieldset>
        <legend className="field-label">Scope</legend>
        {scopes.map((one) => (
          <label key={one} className="flex items-start gap-2 py-1">
            <input
              type="radio"
              className="mt-0.5 size-4 flex-none accent-ai"
              name="scope"
              value={one}
              defaultChecked={one === scope}
            />
            <span>
              {scopeWords[one].name}
              <span className="block text-12 text-ink-2">{scopeWords[one].does}</span>
            </span>
          </label>
        ))}
      </fieldset>
      <label className="self-start">
        <span className="field-label">Expires in</span>
        <span className="select">
          <select key={days} name="days" defaultValue={days}>
            {lifetimesDays.map((one) => (
              <option key={one} value={one}>
                {one} days
              </option>
            ))}
          </select>
          <ChevronDown {...smallIcon} />
        </span>
      </label>
      {!provesFirst && proof}
      <SendOrCancel act="Create token" pending={pending} onLeave={onLeave} />
    </form>
  );
}
