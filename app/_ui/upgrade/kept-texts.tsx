'use client';
/** After the reload that follows an upgrade, shows the typed texts that could not go back into their fields. */
import { usePathname } from 'next/navigation';
import { useEffect, useState } from 'react';
import { watchForSitting } from '../browser/earlier-pages.ts';
import { Button } from '../controls/button.tsx';
import { restoreTypedTexts, type TypedText } from './typed-texts.ts';

export function KeptTexts() {
  const [texts, setTexts] = useState<TypedText[]>([]);
  // The texts go with their page, so that they cannot serve as notes in an exam.
  const path = usePathname();
  useEffect(() => void restoreTypedTexts().then(setTexts), [path]);
  useEffect(() => (texts.length > 0 ? watchForSitting(() => setTexts([])) : undefined), [texts]);
  if (texts.length === 0) return null;
  return (
    <aside
      aria-label="Kept text"
      className="note note-ochre fixed inset-x-4 bottom-18 z-50 max-h-[50dvh] max-w-[30rem] flex-col overflow-y-auto shadow-float"
    >
      <p role="alert">You typed this before the site was updated. Copy what you still need.</p>
      {texts.map(({ label, text }, index) => (
        <label key={index}>
          <span className="field-label">{label}</span>
          <textarea className="input h-auto py-2" readOnly value={text} onFocus={({ target }) => target.select()} />
        </label>
      ))}
      <Button className="flex-none self-start" onClick={() => setTexts([])}>
        Discard
      </Button>
    </aside>
  );
}
