'use client';
/** The field and buttons for a notice or a note. */
import { useId, type FormEvent, type KeyboardEvent, type ReactNode } from 'react';
import type { ZodType } from 'zod';
import { grouped } from '#contract/text/counted.ts';
import { Button } from '#ui/controls/button.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { isShortcut } from '#ui/keyboard/shortcut.ts';
import type { Announcing } from './use-announcing.ts';

interface AnnounceFormProps {
  announcing: Announcing;
  /** The id of the heading that names the field. */
  labelledBy: string;
  /** Who will read it, and where. */
  hint: string;
  /** The server's own check, made here first so that a long paste gets the same reason. */
  schema: ZodType<string>;
  lengthMax: number;
  words: Record<'save' | 'remove' | 'empty', string>;
  look?: 'primary';
  /** Follows the buttons. */
  children: ReactNode;
}

export function AnnounceForm({
  announcing,
  labelledBy,
  hint,
  schema,
  lengthMax,
  words,
  look,
  children,
}: AnnounceFormProps) {
  const id = useId();
  const { text, type, refusal, refuse, sending, store, unsaved, isSaved } = announcing;
  const isOver = text.length > lengthMax;
  const save = (event: FormEvent | KeyboardEvent) => {
    event.preventDefault();
    const checked = schema.safeParse(text);
    if (!checked.success) refuse(checked.error.issues[0]!.message);
    else if (checked.data === '' && !isSaved) refuse(words.empty);
    else store(text);
  };
  return (
    <form onSubmit={save}>
      <textarea
        data-first-focus
        className="input mt-3 field-sizing-content max-h-72 min-h-24! py-2"
        rows={4}
        dir="auto"
        spellCheck
        value={text}
        aria-labelledby={labelledBy}
        aria-describedby={id}
        aria-invalid={isOver}
        onChange={({ target }) => type(target.value)}
        onKeyDown={(event) => isShortcut(event.nativeEvent, 'Ctrl+Enter') && save(event)}
      />
      <p id={id} className="hint flex justify-between gap-4">
        {hint}{' '}
        <span className={`num whitespace-nowrap ${isOver ? 'text-shu' : ''}`}>
          {grouped(text.length)} of {grouped(lengthMax)}
        </span>
      </p>
      <RefusalNote message={refusal} className="mt-3" />
      <div className="mt-3 flex flex-wrap items-center gap-2">
        <Button type="submit" look={look} aria-disabled={sending}>
          {words.save}
        </Button>
        {isSaved && (
          <Button aria-disabled={sending} onClick={() => store('')}>
            {words.remove}
          </Button>
        )}
        {unsaved && <span className="text-13 text-ink-3">Not saved yet</span>}
        {children}
      </div>
    </form>
  );
}
