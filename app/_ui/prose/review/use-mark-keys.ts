'use client';
/** The keys 1, 2 and 3 mark the current line and move to the next, except while the user types in a field. */
import type { Mark, Marks, Rubric } from '#content/prose/rubric.ts';
import { isShortcut, isTyping } from '#ui/keyboard/shortcut.ts';
import { useKeyDown } from '#ui/keyboard/use-key-down.ts';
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
  useKeyDown('bubble', (event) => {
    const mark = markOrder.find((_, index) => isShortcut(event, `${index + 1}`));
    if (!marking || !mark || isTyping(event.target)) return;
    const line = marking.current ?? marking.rubric.lines[0]?.id;
    if (line === undefined) return;
    event.preventDefault();
    marking.onMark(line, mark);
    marking.onCurrent(nextLine(marking.rubric, { ...marking.marks, [line]: mark }, line));
  });
}
