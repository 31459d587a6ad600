'use client';
/** The usual modal dialog: a heading that names it, and padding. */
import { useId, type ReactNode } from 'react';
import { Modal } from './modal.tsx';

interface DialogProps {
  title: ReactNode;
  /** The heading's id, if it also names a field. */
  id?: string;
  /** It hangs from the top, so that no field moves when it grows. */
  hanging?: boolean;
  /** Sets its width. */
  className: string;
  onClose: () => void;
  children: ReactNode;
}

export function Dialog({ title, id: given, hanging, className, onClose, children }: DialogProps) {
  const own = useId();
  const id = given ?? own;
  const place = hanging ? 'mt-[4dvh] max-h-none' : '';
  return (
    <Modal label={{ id }} onClose={onClose} className={`text-left whitespace-normal ${place} ${className}`}>
      {/* A press on the dialog's own scrollbar would count as a click outside. */}
      <div className={hanging ? 'max-h-[92dvh] overflow-y-auto p-5' : 'p-5'}>
        <h2 id={id} className="wrap-anywhere">
          {title}
        </h2>
        {children}
      </div>
    </Modal>
  );
}
