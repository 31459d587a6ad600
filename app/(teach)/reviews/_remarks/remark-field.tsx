'use client';
/** The field for a remark, beside its subject, or the button that starts one. */
import { useEffect, useRef } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { isShortcut } from '#ui/keyboard/shortcut.ts';
import { RemarkBox } from './remark-box.tsx';

interface RemarkFieldProps {
  /** A rubric line's id, or '' for the whole text. */
  line: string;
  /** The subject, for screen readers: "answer 2", "the whole text". */
  about: string;
  /** Undefined until the remark is started. */
  text: string | undefined;
  /** Whether the keyboard shortcuts apply to this line. */
  current: boolean;
  readOnly: boolean;
  onBegin(): void;
  onChange(text: string): void;
  /** Called when the field loses focus while empty. */
  onDrop(): void;
}

export function RemarkField({ line, about, text, current, readOnly, onBegin, onChange, onDrop }: RemarkFieldProps) {
  const frame = useRef<HTMLDivElement>(null);
  const begun = useRef(text !== undefined);
  useEffect(() => {
    // Focus a new remark, but not one restored from a draft.
    if (text === '' && !begun.current) frame.current?.querySelector('textarea')?.focus();
    begun.current = text !== undefined;
  }, [text]);
  if (text === undefined)
    return (
      // A button that can't be used leaves an empty space.
      <Button
        look="ghost"
        className={`remark-add ${readOnly ? 'invisible' : ''}`}
        aria-label={`Remark on ${about}`}
        onClick={onBegin}
      >
        Remark {current && <kbd translate="no">N</kbd>}
      </Button>
    );
  return (
    <div
      ref={frame}
      className="remark remark-draft"
      onBlur={({ currentTarget, relatedTarget }) =>
        text.trim() === '' && !currentTarget.contains(relatedTarget) && onDrop()
      }
    >
      <RemarkBox
        data-remark={line}
        value={text}
        readOnly={readOnly}
        rows={2}
        aria-label={`Remark on ${about}`}
        onChange={onChange}
        onKeyDown={(event) => isShortcut(event.nativeEvent, 'Escape') && event.currentTarget.blur()}
      />
    </div>
  );
}
