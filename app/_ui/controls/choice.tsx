import type { ComponentProps } from 'react';

/** A radio button, or with `type` a checkbox, beside its label and a note. */
export const Choice = ({ label, note, ...input }: ComponentProps<'input'> & { label: string; note?: string }) => (
  <label className="flex cursor-pointer items-start gap-2 py-1 text-ink max-wide:py-2">
    <input type="radio" className="mt-0.5 size-4 flex-none accent-ai" {...input} />
    <span>
      <bdi>{label}</bdi>
      <span className="block text-12 text-ink-2">{note}</span>
    </span>
  </label>
);
