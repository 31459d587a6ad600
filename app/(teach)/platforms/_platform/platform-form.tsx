'use client';
/** A form of text fields about a platform. */
import { useActionState } from 'react';
import { useRefusal } from '#app/(account)/_enter/use-refusal.ts';
import { type FormState, idle } from '#contract/site/form-state.ts';
import { Button } from '#ui/controls/button.tsx';
import { Field } from '#ui/controls/field.tsx';

const fields = {
  name: { label: 'Name', placeholder: 'Moodle', hint: 'What your learners call it.' },
  origins: {
    label: 'Address',
    placeholder: 'https://moodle.example.edu',
    hint: 'Grades go nowhere else. If it has several, put spaces between them.',
  },
  issuer: { label: 'Issuer', hint: 'Also called the platform ID.' },
  clientId: { label: 'Client ID' },
  deployments: { label: 'Deployment IDs' },
  authorisationUrl: { label: 'Authentication request URL' },
  tokenUrl: { label: 'Access token URL' },
  keysUrl: { label: 'Public key set URL' },
  audience: {
    label: 'Token audience',
    hint: 'Leave it empty unless the platform names one, as Brightspace does.',
    required: false,
  },
  email: {
    label: 'Their account’s email',
    hint: 'Their work stays in it. Their next click asks for an account again.',
  },
};
type Name = keyof typeof fields;

interface PlatformFormProps {
  action: (state: FormState, data: FormData) => Promise<FormState>;
  id?: string;
  /** The form shows these fields. */
  values: Partial<Record<Name, string>>;
  act: string;
}

export function PlatformForm({ action, id, values, act }: PlatformFormProps) {
  const [state, send, pending] = useActionState(action, idle);
  const { form, refused, general } = useRefusal(state);
  return (
    <form
      ref={form}
      action={send}
      onSubmit={(event) => pending && event.preventDefault()}
      className="grid max-w-[32rem] gap-4 pt-2 pb-4"
    >
      {id && <input type="hidden" name="id" value={id} />}
      {(Object.keys(values) as Name[]).map((name) => (
        <Field
          key={name}
          name={name}
          required
          autoComplete="off"
          spellCheck={false}
          defaultValue={refused?.values[name] ?? values[name]}
          refusal={refused?.field === name ? refused.message : undefined}
          {...fields[name]}
        />
      ))}
      <div className="flex flex-wrap items-center gap-3">
        <Button type="submit" aria-disabled={pending}>
          {act}
        </Button>
        <p role="status" className={`text-13 ${general ? 'text-shu' : 'text-ink-2'}`}>
          {state.kind === 'done' ? state.message : general}
        </p>
      </div>
    </form>
  );
}
