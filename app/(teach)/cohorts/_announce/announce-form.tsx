'use client';
/** The field and buttons for a notice or a note. */
import type { FormEvent, ReactNode } from 'react';
import type { ZodType } from 'zod';
import { Button } from '#ui/controls/button.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { CountedText } from '../_forms/counted-text.tsx';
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

export function AnnounceForm(props: AnnounceFormProps) {
  const { announcing, labelledBy, hint, schema, lengthMax, words, look, children } = props;
  const { text, type, refusal, refuse, pending, store, unsaved, isSaved } = announcing;
  const save = (event: FormEvent) => {
    event.preventDefault();
    const checked = schema.safeParse(text);
    if (!checked.success) refuse(checked.error.issues[0]!.message);
    else if (checked.data === '' && !isSaved) refuse(words.empty);
    else store(text);
  };
  return (
    <form onSubmit={save}>
      <CountedText
        data-first-focus
        className="mt-3 max-h-72 min-h-24!"
        rows={4}
        hint={hint}
        lengthMax={lengthMax}
        aria-labelledby={labelledBy}
        aria-invalid={text.length > lengthMax}
        value={text}
        onChange={({ target }) => type(target.value)}
      />
      <RefusalNote message={refusal} className="mt-3" />
      <div className="mt-3 flex flex-wrap items-center gap-2">
        <Button type="submit" look={look} aria-disabled={pending}>
          {words.save}
        </Button>
        {isSaved && (
          <Button aria-disabled={pending} onClick={() => store('')}>
            {words.remove}
          </Button>
        )}
        {unsaved && <span className="text-13 text-ink-3">Not saved yet</span>}
        {children}
      </div>
    </form>
  );
}
