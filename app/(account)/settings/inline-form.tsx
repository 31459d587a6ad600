'use client';
import type { ComponentProps } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { Form } from '#ui/controls/form.tsx';

/** A form that has opened in the place of a button. */
export function InlineForm({ onLeave, ...form }: ComponentProps<typeof Form> & { onLeave: () => void }) {
  const cancel = (
    <Button look="ghost" onClick={onLeave}>
      Cancel
    </Button>
  );
  return <Form typed={['name', 'email', 'current']} className="w-full max-w-96" beside={cancel} {...form} />;
}
