'use client';
import { useEffect, useRef, type ReactNode } from 'react';

/** Each stage replaces the control that led to it, so the section takes the focus that the control has lost. */
export function SentenceFrame({ stage, children }: { stage: string; children: ReactNode }) {
  const section = useRef<HTMLElement>(null);
  const shown = useRef(stage);
  useEffect(() => {
    if (shown.current !== stage && document.activeElement === document.body) section.current?.focus();
    shown.current = stage;
  }, [stage]);
  return (
    <section
      ref={section}
      id="sentence"
      aria-labelledby="sentence-title"
      tabIndex={-1}
      className="@container mt-6 scroll-mt-4 outline-none"
    >
      <h2 id="sentence-title" className="side-head">
        In one sentence
      </h2>
      <div className="mt-3 grid grid-cols-1 gap-x-12 gap-y-4 @3xl:grid-cols-2">{children}</div>
    </section>
  );
}
