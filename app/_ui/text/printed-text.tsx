'use client';
/** An editor's whole text on paper. It exists only while the browser prints, so typing costs nothing more. */
import { useEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import { visibleText } from '#content/words/visible-text.ts';

export function PrintedText({ title, text }: { title: string; text: string }) {
  const [printing, setPrinting] = useState(false);
  useEffect(() => {
    const leaving = new AbortController();
    const { signal } = leaving;
    // The browser lays out the pages as soon as this listener returns.
    window.addEventListener('beforeprint', () => flushSync(() => setPrinting(true)), { signal });
    window.addEventListener('afterprint', () => setPrinting(false), { signal });
    return () => leaving.abort();
  }, []);
  if (!printing || text === '') return null;
  return (
    <section className="hidden p-4 print:block">
      <h2 className="mb-2">{title}</h2>
      <pre className="printed-source" translate="no">
        {visibleText(text)}
      </pre>
    </section>
  );
}
