'use client';
/** Calls a server action for a form that keeps its own values, so that no failure loses them. */
import { useState, useTransition } from 'react';

const unreachable = 'Couldn’t reach the server. Your changes are still here. Try again.';

export function useSending() {
  const [pending, startTransition] = useTransition();
  const [refusal, setRefusal] = useState<string | null>(null);
  /** `call` resolves to the reason for a refusal, or to null. */
  const send = (call: () => Promise<string | null>): void => {
    if (pending) return;
    setRefusal(null);
    startTransition(async () => setRefusal(await call().catch(() => unreachable)));
  };
  return { pending, refusal, send, clear: () => setRefusal(null) };
}
