'use client';
/** State that survives a reload but ends with the tab, because it names people. */
import { useCallback, useEffect, useState } from 'react';

export function useKept<Value>(name: string, initial: Value): [Value, (value: Value) => void] {
  const [value, setValue] = useState(initial);
  useEffect(() => {
    const kept = sessionStorage.getItem(name);
    if (kept !== null) setValue(JSON.parse(kept) as Value);
  }, [name]);
  const keep = useCallback(
    (next: Value) => {
      setValue(next);
      try {
        sessionStorage.setItem(name, JSON.stringify(next));
      } catch {
        // If storage is full or forbidden, the state lasts only while the page is open.
      }
    },
    [name],
  );
  return [value, keep];
}
