'use client';
/**
 * A prompt's table of contents. Its links scroll and move focus without adding a history entry, so Back still leaves
 * the page.
 */
import type { MouseEvent, ReactNode } from 'react';

function jumpToSection(event: MouseEvent) {
  if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
  const link = event.target instanceof Element && event.target.closest('a');
  const heading = link && document.getElementById(link.hash.slice(1));
  if (!heading) return;
  event.preventDefault();
  heading.focus({ preventScroll: true });
  heading.scrollIntoView({ block: 'start' });
}

export function PromptContents({ children }: { children: ReactNode }) {
  return (
    <nav className="prompt-contents" aria-label="Contents" onClick={jumpToSection}>
      <p aria-hidden="true">Contents</p>
      {children}
    </nav>
  );
}
