'use client';
/** Searches names and emails as the user types. */
import { useRouter } from 'next/navigation';
import { useEffect, useRef, useState } from 'react';
import { isShortcut } from '#ui/keyboard/shortcut.ts';
import { peopleHref } from './view.ts';

/** The delay between a key press and the request. */
const typingMs = 200;

export function FindField({ find, found }: { find: string; found: number }) {
  const router = useRouter();
  const field = useRef<HTMLInputElement>(null);
  const [typed, setTyped] = useState(find);
  const asked = useRef(find);
  useEffect(() => {
    if (typed === asked.current) return;
    const timer = setTimeout(() => {
      asked.current = typed;
      router.replace(peopleHref({ find: typed }), { scroll: false });
    }, typingMs);
    return () => clearTimeout(timer);
  }, [typed, router]);
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const isTyping = event.target instanceof HTMLElement && event.target.matches('input, textarea, dialog *');
      if (!isShortcut(event, '/') || isTyping) return;
      event.preventDefault();
      field.current?.focus();
    };
    document.addEventListener('keydown', onKey);
    return () => document.removeEventListener('keydown', onKey);
  }, []);
  return (
    <search className="mt-5 flex flex-wrap items-center gap-x-4 gap-y-1">
      <input
        ref={field}
        type="search"
        className="input max-w-96"
        aria-label="Find an account"
        aria-keyshortcuts="/"
        placeholder="Name or email"
        autoComplete="off"
        maxLength={100}
        value={typed}
        onChange={({ target }) => setTyped(target.value)}
      />
      <span role="status" className="text-13 text-ink-2">
        {find !== '' && (found === 0 ? 'No accounts match that name or email.' : `${found} found`)}
      </span>
    </search>
  );
}
