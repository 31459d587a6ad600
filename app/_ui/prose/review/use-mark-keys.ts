'use client';
/** The keys 1, 2 and 3 mark the current line and move to the next, except while the user types in a field. */
import { useLayoutEffect, useRef } from 'react';
import type { Mark, Marks, Rubric } from '#content/prose/rubric.ts';
import { isShortcut, isTyping } from '#ui/keyboard/shortcut.ts';
import { markOrder, nextLine } from './marks.ts';

export interface Marking {
  rubric: Rubric;
  marks: Marks;
  current: string | null;
  onMark(line: string, mark: Mark): void;
  onCurrent(line: string): void;
}

/** Null switches the keys off. */
export function useMarkKeys(marking: Marking | null): void {
  const latest = useRef(marking);
  // Before the paint, so that a key pressed as soon as the marks are enabled is not lost.
  useLayoutEffect(() => {
    latest.current = marking;
  });
  useLayoutEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const now = latest.current;
      const mark = markOrder.find((_, index) => isShortcut(event, `${index + 1}`));
      if (!now || !mark || isTyping(event.target)) return;
      const line = now.current ?? now.rubric.lines[0]?.id;
      if (line === undefined || document.querySelector('dialog[open]')) return;
      event.preventDefault();
      now.onMark(line, mark);
      now.onCurrent(nextLine(now.rubric, { ...now.marks, [line]: mark }, line));
    };
    window.addEventListener('keydown', onKeyDown);
    return () => window.removeEventListener('keydown', onKeyDown);
  }, []);
}
