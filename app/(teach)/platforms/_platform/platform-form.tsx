/** A form of text fields about a platform. */
import type { ComponentProps } from 'react';
import { PlainField } from '#ui/controls/field.tsx';
import { ActionForm } from '#ui/controls/form.tsx';

const fields = {
  name: { label: 'Name', placeholder: 'Moodle', hint: 'What your learners call it.' },
  origins: {
    label: 'Address',
    placeholder: 'https://moodle.example.edu',
    hint: 'Grades go nowhere else. If it has several, put spaces between them.',
  },
  issuer: { label: 'Issuer', hint: 'Also called the platform ID.' },
  clientId: { label: 'Client ID' },
  deployments: { label: 'Deployment IDs', hint: 'Only Blackboard needs them.', required: false },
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

interface PlatformFormProps extends ComponentProps<typeof ActionForm> {
  /** The form shows these fields. */
  values: Partial<Record<Name, string | string[] | null>>;
}

export const PlatformForm = ({ values, ...form }: PlatformFormProps) => (
  <ActionForm {...form} typed={Object.keys(values)} className="max-w-[32rem] pt-2 pb-4">
    {Object.entries(values).map(([name, value]) => (
      <PlainField key={name} name={name} required defaultValue={[value].flat().join(' ')} {...fields[name as Name]} />
    ))}
  </ActionForm>
);
