'use client';
/**
 * "Go to": type a few letters of a kata, concept or page, choose with the arrow keys, and press Enter. It does without
 * cmdk, which with Radix adds 23 kB gzipped to every page, and in version 1.1.1 tells screen readers of no selection
 * until an arrow key is pressed.
 */
import { Search } from 'lucide-react';
import { useRouter } from 'next/navigation';
import { type KeyboardEvent, useEffect, useId, useState } from 'react';
import { Modal } from '../controls/modal.tsx';
import { shortcutOf } from '../keyboard/shortcut.ts';
import { smallIcon } from '../signs/icon.ts';
import { type Destination, matching } from './destinations.ts';

const statusWords = { loading: 'Loading…', failed: 'Katas and concepts couldn’t be loaded. Reload the page.' };

function useSubjects() {
  const [subjects, setSubjects] = useState<readonly Destination[] | keyof typeof statusWords>('loading');
  useEffect(() => {
    import('./subjects.ts').then(
      (loaded) => setSubjects(loaded.subjects),
      () => setSubjects('failed'),
    );
  }, []);
  return subjects;
}

export function GoTo({ destinations, onClose }: { destinations: readonly Destination[]; onClose: () => void }) {
  const id = useId();
  const router = useRouter();
  const [query, setQuery] = useState('');
  const [chosen, setChosen] = useState(0);
  const subjects = useSubjects();
  const isLoaded = typeof subjects !== 'string';
  const found = matching(isLoaded ? [...destinations, ...subjects] : destinations, query);

  const go = (destination: Destination | undefined) => {
    if (!destination) return;
    onClose();
    router.push(destination.href);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const key = shortcutOf(event.nativeEvent, ['Enter', 'ArrowDown', 'ArrowUp']);
    if (key === undefined || found.length === 0) return;
    event.preventDefault();
    if (key === 'Enter') go(found[chosen]);
    else {
      const next = (chosen + (key === 'ArrowDown' ? 1 : -1) + found.length) % found.length;
      setChosen(next);
      document.getElementById(`${id}-${next}`)?.scrollIntoView({ block: 'nearest' });
    }
  };

  return (
    <Modal label="Go to" onClose={onClose} className="mt-[12vh] w-[32rem]">
      <div className="flex items-center gap-3 border-b border-line px-4 text-ink-3">
        <Search {...smallIcon} />
        <input
          data-first-focus
          className="h-12 min-w-0 flex-1 bg-transparent text-16 text-ink outline-none placeholder:text-ink-3"
          placeholder="Kata, concept or page"
          role="combobox"
          aria-label="Go to"
          aria-expanded="true"
          aria-controls={`${id}-list`}
          aria-activedescendant={found[chosen] ? `${id}-${chosen}` : undefined}
          autoComplete="off"
          spellCheck={false}
          value={query}
          onChange={(event) => {
            setQuery(event.target.value);
            setChosen(0);
          }}
          onKeyDown={onKeyDown}
        />
        <kbd translate="no">Esc</kbd>
      </div>
      <ul id={`${id}-list`} role="listbox" aria-label="Results" className="max-h-80 overflow-auto p-2">
        {found.map((destination, index) => (
          <li
            key={destination.href}
            id={`${id}-${index}`}
            role="option"
            aria-selected={index === chosen}
            className="flex h-row cursor-pointer items-center gap-2 rounded-1 px-2 aria-selected:bg-ai-soft max-wide:h-control"
            onPointerMove={() => setChosen(index)}
            onClick={() => go(destination)}
          >
            <span className="min-w-0 flex-1 truncate">{destination.title}</span>
            {destination.track && <span className="text-12 text-ink-3 max-wide:hidden">{destination.track}</span>}
            {destination.keys?.map((key) => (
              <kbd key={key} translate="no">
                {key}
              </kbd>
            ))}
            <span className="w-12 text-right text-12 text-ink-3">{destination.kind}</span>
          </li>
        ))}
      </ul>
      <p
        role="status"
        className={found.length === 0 || subjects === 'failed' ? 'px-4 pb-4 text-13 text-ink-2' : 'sr-only'}
      >
        {isLoaded ? `${found.length || 'No'} ${found.length === 1 ? 'result' : 'results'}` : statusWords[subjects]}
      </p>
    </Modal>
  );
}
