import type { ComponentProps } from 'react';

type CheckboxProps = ComponentProps<'input'> & { onTick(ticked: boolean): void };

export const Checkbox = ({ className = '', onTick, ...input }: CheckboxProps) => (
  <input
    type="checkbox"
    className={`size-4 flex-none accent-ai ${className}`}
    onChange={({ target }) => onTick(target.checked)}
    {...input}
  />
);
