'use client';
/** The global shortcuts and the two dialogs that they open. Wraps every signed-in page. */
import { usePathname, useRouter } from 'next/navigation';
import { createContext, type ReactNode, useContext, useEffect, useMemo, useRef, useState } from 'react';
import { isWriting, isShortcut } from '../keyboard/shortcut.ts';
import { destinationsFor, mainPages, type OpenKata, type Teaching } from './destinations.ts';
import { Examinee } from './examinee.ts';
import { GoTo } from './go-to.tsx';
import { KeySheet } from './key-sheet.tsx';

interface Commands {
  goTo: () => void;
  showKeys: () => void;
  /** Decides which instructor pages to offer. */
  teaching: Teaching;
}

const CommandsContext = createContext<Commands | null>(null);

/** What the bar's buttons call; `null` outside of a signed-in page. */
export const useCommands = () => useContext(CommandsContext);

/** How long, in ms, a G waits for its second key. */
const chordMs = 1200;

export function CommandsProvider({
  katas,
  operator,
  teaching,
  examinee,
  children,
}: {
  katas: readonly OpenKata[];
  operator: boolean;
  teaching: Teaching;
  examinee: string | null;
  children: ReactNode;
}) {
  const [open, setOpen] = useState<'go-to' | 'keys' | null>(null);
  const router = useRouter();
  const path = usePathname();
  const mayLeave = examinee === null;
  const chordAt = useRef(-Infinity);
  const commands = useMemo(
    () => ({ goTo: () => setOpen('go-to'), showKeys: () => setOpen('keys'), teaching }),
    [teaching],
  );

  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (mayLeave && isShortcut(event, 'Ctrl+k')) {
        // Handled in the capture phase, because both the editor and the browser also use Ctrl+K.
        event.preventDefault();
        event.stopPropagation();
        setOpen('go-to');
        return;
      }
      if (isWriting(event.target)) return;
      if (isShortcut(event, '?')) setOpen('keys');
      else if (mayLeave && event.timeStamp - chordAt.current < chordMs) {
        const page = mainPages.find(({ key }) => isShortcut(event, key.toLowerCase()));
        if (page) {
          // Some pages have their own shortcuts for these letters.
          event.preventDefault();
          router.push(page.href);
        }
      }
      chordAt.current = isShortcut(event, 'g') ? event.timeStamp : -Infinity;
    };
    document.addEventListener('keydown', onKey, { capture: true });
    return () => document.removeEventListener('keydown', onKey, { capture: true });
  }, [router, mayLeave]);

  return (
    <CommandsContext value={commands}>
      <Examinee value={examinee}>
        {children}
        {open === 'go-to' && (
          <GoTo destinations={destinationsFor(katas, operator, teaching)} onClose={() => setOpen(null)} />
        )}
        {open === 'keys' && <KeySheet path={path} onClose={() => setOpen(null)} />}
      </Examinee>
    </CommandsContext>
  );
}
