'use client';
import { useState, type ComponentProps } from 'react';
import { Field } from '#ui/controls/field.tsx';

/** Keeps what was typed when a refusal resets its form. */
export function KeptField({ initial, ...field }: ComponentProps<typeof Field> & { initial: string }) {
  const [value, setValue] = useState(initial);
  return (
    <Field
      className="read-only:text-ink-3"
      autoComplete="off"
      spellCheck={false}
      value={value}
      onChange={({ target }) => setValue(target.value)}
      {...field}
    />
  );
}
