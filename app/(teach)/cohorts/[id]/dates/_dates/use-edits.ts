'use client';
/** Unsaved edits over saved values. When the page refreshes, edits stay and all other fields show what is saved. */
import { useEffect, useState } from 'react';
import { useWarningOnUnload } from '#ui/browser/use-unsaved.ts';
import { type Fields, isSame } from './fields.ts';

interface Edit {
  value: string;
  /** The saved value when the edit began. */
  from: string;
}

export interface Edits {
  /** The current value of every field. */
  values: Fields;
  dirty: boolean;
  change(values: Fields): void;
  /** Whether someone else has saved another value since this edit began. */
  isContested(field: string): boolean;
}

/** `typed`: the values of an earlier submit that the server refused. */
export function useEdits(saved: Fields, typed: Fields): Edits {
  const savedText = JSON.stringify(saved);
  const [edits, setEdits] = useState<Readonly<Record<string, Edit>>>(() => editsOf(typed, saved, {}));
  useEffect(() => {
    const now = JSON.parse(savedText) as Fields;
    setEdits((before) =>
      Object.fromEntries(Object.entries(before).filter(([field, { value }]) => !isSame(field, value, now[field]!))),
    );
  }, [savedText]);
  const dirty = Object.entries(edits).some(([field, { value }]) => !isSame(field, value, saved[field]!));
  useWarningOnUnload(dirty);
  return {
    values: { ...saved, ...Object.fromEntries(Object.entries(edits).map(([field, { value }]) => [field, value])) },
    dirty,
    change: (values) => setEdits((before) => ({ ...before, ...editsOf(values, saved, before) })),
    isContested: (field) => {
      const edit = edits[field];
      return edit !== undefined && edit.from !== saved[field] && !isSame(field, edit.value, saved[field]!);
    },
  };
}

const editsOf = (values: Fields, saved: Fields, before: Readonly<Record<string, Edit>>): Record<string, Edit> =>
  Object.fromEntries(
    Object.entries(values)
      .filter(([field]) => field in saved)
      .map(([field, value]) => [field, { value, from: before[field]?.from ?? saved[field]! }]),
  );
