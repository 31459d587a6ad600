'use client';
import { useLayoutEffect, useRef } from 'react';

/** The action for each shortcut, named as in shortcut.ts. */
export type Keys = Readonly<Record<string, (() => void) | undefined>>;

/** Hears every key press, unless a dialog is open. It listens before the paint, so a visible page never misses one. */
export function useKeyDown(phase: 'capture' | 'bubble', onKeyDown: (event: KeyboardEvent) => void): void {
  const latest = useRef(onKeyDown);
  useLayoutEffect(() => {
    latest.current = onKeyDown;
  });
  useLayoutEffect(() => {
    const listener = (event: KeyboardEvent) => document.querySelector('dialog[open]') ?? latest.current(event);
    window.addEventListener('keydown', listener, phase === 'capture');
    return () => window.removeEventListener('keydown', listener, phase === 'capture');
  }, [phase]);
}
