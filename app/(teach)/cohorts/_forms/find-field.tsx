import type { ComponentProps } from 'react';

type FindFieldProps = ComponentProps<'input'> & { label: string; onType(typed: string): void };

/** Narrows a list as one types. */
export const FindField = ({ label, onType, className = '', ...input }: FindFieldProps) => (
  <input
    type="search"
    className={`input ${className}`}
    aria-label={label}
    placeholder={label}
    autoComplete="off"
    maxLength={100}
    onChange={({ target }) => onType(target.value)}
    {...input}
  />
);
