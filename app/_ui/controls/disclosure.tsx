'use client';
/**
 * A button that opens a small panel below it. Escape, a click or focus elsewhere, a link or a button inside closes the
 * panel. Buttons under `data-stays` keep it open, for repeated presses.
 */
import { usePathname } from 'next/navigation';
import { type ReactNode, useEffect, useId, useRef, useState } from 'react';

interface DisclosureProps {
  /** The button's accessible name. */
  label: string;
  button: ReactNode;
  /** The button's classes. The default suits a lone icon. */
  look?: string;
  className?: string;
  /** The classes that set the panel's width. */
  width?: string;
  onOpen?: () => void;
  children: ReactNode;
}

const iconLook = 'grid size-control place-items-center rounded-1 hover:bg-hover';

export function Disclosure({
  label,
  button,
  look = iconLook,
  className = '',
  width = 'w-56',
  onOpen,
  children,
}: DisclosureProps) {
  const id = useId();
  const box = useRef<HTMLDivElement>(null);
  const path = usePathname();
  const [openAt, setOpenAt] = useState<string | null>(null);
  const open = openAt === path;

  useEffect(() => {
    if (!open) return;
    const onPress = (event: Event) => {
      if (!box.current?.contains(event.target as Node)) setOpenAt(null);
    };
    // Safari focuses an ancestor, such as <main>, instead of the button that was pressed.
    const onFocus = (event: FocusEvent) => (event.target as Node).contains(box.current) || onPress(event);
    const close = () => {
      setOpenAt(null);
      box.current?.querySelector('button')?.focus();
    };
    const onKey = (event: KeyboardEvent) => {
      if (event.key === 'Escape') close();
    };
    // Move the focus before the button acts, so that a dialog which it opens can return the focus to an element that
    // still exists.
    const panel = document.getElementById(id);
    const onChoice = (event: MouseEvent) => {
      const button = (event.target as Element).closest('button');
      if (button && !button.closest('[data-stays]')) close();
    };
    document.addEventListener('pointerdown', onPress);
    document.addEventListener('focusin', onFocus);
    document.addEventListener('keydown', onKey);
    panel?.addEventListener('click', onChoice);
    return () => {
      panel?.removeEventListener('click', onChoice);
      document.removeEventListener('pointerdown', onPress);
      document.removeEventListener('focusin', onFocus);
      document.removeEventListener('keydown', onKey);
    };
  }, [open, id]);

  return (
    <div ref={box} className={`disclosure relative ${className}`}>
      <button
        type="button"
        className={look}
        aria-label={label}
        aria-expanded={open}
        aria-controls={id}
        onClick={() => {
          setOpenAt(open ? null : path);
          if (!open) onOpen?.();
        }}
      >
        {button}
      </button>
      <div
        id={id}
        hidden={!open}
        className={`absolute right-0 top-full z-20 mt-2 max-h-[calc(100dvh-4rem)] overflow-y-auto rounded-2 border border-line bg-raised p-2 shadow-float ${width}`}
      >
        {children}
      </div>
    </div>
  );
}

/** The look of a line in such a panel. */
export const panelItem =
  'quiet flex h-row w-full items-center gap-2 rounded-1 px-2 text-13 hover:bg-hover max-wide:h-control';
