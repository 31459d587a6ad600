'use client';
/** Asks for a new token's name, scope and lifetime. */
import { lifetimesDays, type Scope } from '#contract/api/token.ts';
import type { FormDone } from '#contract/site/form-state.ts';
import { createTokenByForm } from '#server/people/token/actions.ts';
import { Choice } from '#ui/controls/choice.tsx';
import { Field } from '#ui/controls/field.tsx';
import { Select } from '#ui/controls/select.tsx';
import { useForm } from '#ui/controls/use-form.ts';
import { InlineForm } from './inline-form.tsx';
import { ProofField, useWaysIn } from './proof-field.tsx';

export const formAnchor = 'new-token';

export const scopeWords: Record<Scope, { label: string; note: string }> = {
  practise: { label: 'Practise', note: 'Submits practice, and reads only your own work.' },
  read: { label: 'Read', note: 'Reads your work, and that of any cohorts you manage.' },
  push: { label: 'Push', note: 'Uploads katas to the cohorts you lead, with “kata push”. It reads nobody’s work.' },
};

interface TokenFormProps {
  scopes: readonly Scope[];
  onDone: (done: FormDone) => void;
  onLeave: () => void;
}

function reveal(box: HTMLElement | null): void {
  box?.scrollIntoView({ block: 'nearest' });
  box?.querySelector<HTMLElement>('a, input')?.focus();
}

export function TokenForm({ scopes, onDone, onLeave }: TokenFormProps) {
  const form = useForm(createTokenByForm, onDone);
  // Confirming with a provider leaves the page, so it comes before anything is typed.
  const provesFirst = useWaysIn().provider !== null;
  const proof = <ProofField back={`/settings#${formAnchor}`} />;
  return (
    <div ref={reveal}>
      <InlineForm form={form} act="Create token" aria-label="New token" onLeave={onLeave}>
        {provesFirst && proof}
        <Field
          label="Token name"
          name="name"
          autoComplete="off"
          required
          maxLength={80}
          hint="Where you’ll use it, such as “Laptop”."
        />
        <fieldset>
          <legend className="field-label">Scope</legend>
          {scopes.map((one) => (
            <Choice key={one} name="scope" value={one} defaultChecked={one === 'practise'} {...scopeWords[one]} />
          ))}
        </fieldset>
        <label className="self-start">
          <span className="field-label">Expires in</span>
          <Select name="days" defaultValue={90} box="">
            {lifetimesDays.map((one) => (
              <option key={one} value={one}>
                {one} days
              </option>
            ))}
          </Select>
        </label>
        {!provesFirst && proof}
      </InlineForm>
    </div>
  );
}
