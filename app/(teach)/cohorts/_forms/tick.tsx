'use client';
import { useId, type ReactNode } from 'react';
import { Checkbox } from './checkbox.tsx';

interface TickProps {
  checked: boolean;
  hint?: string;
  invalid?: boolean;
  onChange(checked: boolean): void;
  children: ReactNode;
}

export function Tick({ checked, hint, invalid, onChange, children }: TickProps) {
  const id = useId();
  return (
    <div className="flex flex-wrap items-center gap-x-3">
      <label className="flex min-h-6 cursor-pointer items-center gap-2 text-14 max-wide:min-h-control">
        <Checkbox checked={checked} onTick={onChange} aria-invalid={invalid} aria-describedby={hint && id} />
        {children}
      </label>
      {hint && (
        <span id={id} className="text-12 text-ink-3">
          {hint}
        </span>
      )}
    </div>
  );
}
