'use client';
/**
 * A native modal dialog, open while it is mounted. Escape or a click outside closes it, and the focus returns to where
 * it was. It first focuses the element with data-first-focus, or else the first focusable one.
 */
import { type ReactNode, useEffect, useRef } from 'react';

interface ModalProps {
  /** Id of its heading, or its name. */
  label: { id: string } | string;
  onClose: () => void;
  className?: string;
  children: ReactNode;
}

export function Modal({ label, onClose, className = '', children }: ModalProps) {
  const ref = useRef<HTMLDialogElement>(null);
  useEffect(() => {
    const dialog = ref.current;
    const before = document.activeElement;
    dialog?.showModal();
    dialog?.querySelector<HTMLElement>('[data-first-focus]')?.focus();
    // The focus may be at the end of a long dialog, whose warnings come first.
    if (dialog) dialog.scrollTop = 0;
    return () => {
      dialog?.close();
      if (before instanceof HTMLElement) before.focus();
    };
  }, []);
  // A narrower window may hide the pane that holds the dialog, which would then block the page unseen.
  useEffect(() => {
    const dialog = ref.current!;
    const observer = new ResizeObserver(() => dialog.getClientRects().length === 0 && onClose());
    observer.observe(dialog);
    return () => observer.disconnect();
  }, [onClose]);
  const name = typeof label === 'string' ? { 'aria-label': label } : { 'aria-labelledby': label.id };
  return (
    <dialog
      ref={ref}
      {...name}
      className={`max-w-[calc(100vw-2rem)] rounded-2 border border-line bg-raised p-0 shadow-float ${className}`}
      onCancel={(event) => {
        event.preventDefault();
        // React would pass the event on to a dialog around this one.
        event.stopPropagation();
        onClose();
      }}
      onPointerDown={(event) => {
        if (event.target === ref.current) onClose();
      }}
    >
      {children}
    </dialog>
  );
}
