'use client';
/** Left and Right move between an attempt's submissions. Tab moves to the next attempt. */
import type { KeyboardEvent, ReactNode } from 'react';

export function MarkKeys({ children }: { children: ReactNode }) {
  return <div onKeyDown={step}>{children}</div>;
}

function step(event: KeyboardEvent<HTMLDivElement>): void {
  const target = event.target as Element;
  const marks = [...(target.closest('.line')?.querySelectorAll<HTMLElement>('.line-mark') ?? [])];
  const here = marks.findIndex((mark) => mark === target);
  const goal = { ArrowLeft: here - 1, ArrowRight: here + 1, Home: 0, End: marks.length - 1 }[event.key];
  if (here < 0 || goal === undefined || marks[goal] === undefined) return;
  event.preventDefault();
  marks[goal].focus();
}
