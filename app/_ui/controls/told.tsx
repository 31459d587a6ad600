'use client';
/**
 * A form's result, for forms whose button may disappear. It takes the focus, so that screen readers announce it and Tab
 * continues from here.
 */
import { useEffect, useRef } from 'react';

export function Told({ outcome }: { outcome: { message: string } }) {
  const told = useRef<HTMLParagraphElement>(null);
  useEffect(() => told.current?.focus(), [outcome]);
  return (
    <p ref={told} tabIndex={-1} role="status" className="text-13 text-ink-2 outline-none">
      {outcome.message}
    </p>
  );
}
