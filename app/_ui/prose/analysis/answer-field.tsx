'use client';
/**
 * A plain-text field in which `@` cites a concept. It is a textarea because an editable document (`contenteditable`)
 * loses undo, spell-check, input methods or the caret. A textarea cannot style its text, so an aligned copy painted
 * behind it highlights citations.
 */
import { useId, useImperativeHandle, useLayoutEffect, useRef, useState, type KeyboardEvent, type Ref } from 'react';
import type { Concept } from '#content/concepts/concept.ts';
import { conceptNumber } from '#content/katas/outage-postmortem/citations.ts';
import { shortcutOf } from '#ui/keyboard/shortcut.ts';
import { ConceptMenu } from './concept-menu.tsx';
import { PaintedText } from './painted-text.tsx';
import { findConcepts, askedAt, chipBefore, insertedChip, keptText, shownText, type Asked } from './shown-citations.ts';
import './answer-field.css';

export interface AnswerFieldHandle {
  /** Cites a concept at the caret's current or last position. */
  cite(number: number): void;
  focus(): void;
}

interface AnswerFieldProps {
  /** The id of its heading. */
  labelledBy: string;
  describedBy?: string;
  /** The stored form, which cites concepts by name. */
  value: string;
  onChange(value: string): void;
  onFocus?(): void;
  readOnly: boolean;
  placeholder: string;
  ref?: Ref<AnswerFieldHandle>;
}

export function AnswerField({ labelledBy, describedBy, value, onChange, ref, ...rest }: AnswerFieldProps) {
  const menuId = useId();
  const field = useRef<HTMLTextAreaElement>(null);
  const shown = shownText(value);
  /** Where to put the caret after the next render, if the typed text is displayed differently. */
  const caret = useRef<number | null>(null);
  const [asked, setAsked] = useState<Asked | null>(null);
  const [picked, setPicked] = useState(0);
  const found = asked === null || rest.readOnly ? [] : findConcepts(asked.query);
  const chosen = found[Math.min(picked, found.length - 1)];

  useLayoutEffect(() => {
    if (caret.current === null) return;
    field.current?.setSelectionRange(caret.current, caret.current);
    caret.current = null;
  });

  const look = (element: HTMLTextAreaElement) => {
    const { value: text, selectionStart, selectionEnd } = element;
    const next = selectionStart === selectionEnd ? askedAt(text, selectionStart) : null;
    if (next?.at !== asked?.at || next?.query !== asked?.query) setPicked(0);
    setAsked(next);
  };
  /** Inserts text as if typed, so that the browser's undo can remove it. */
  const type = (text: string, from: number, to: number) => {
    const element = field.current!;
    element.focus();
    element.setSelectionRange(from, to);
    if (document.execCommand('insertText', false, text)) return;
    element.setRangeText(text, from, to, 'end');
    caret.current = from + text.length;
    onChange(keptText(element.value));
  };
  const cite = (number: number) => {
    const { value: text, selectionStart, selectionEnd } = field.current!;
    const from = asked?.at ?? selectionStart;
    type(insertedChip(number, text.slice(0, from), text.slice(selectionEnd)), from, selectionEnd);
    setAsked(null);
  };
  useImperativeHandle(ref, () => ({ cite, focus: () => field.current?.focus() }));

  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>) => {
    const key = shortcutOf(event.nativeEvent, ['Backspace', 'ArrowDown', 'ArrowUp', 'Enter', 'Tab', 'Escape']);
    const { selectionStart, selectionEnd } = event.currentTarget;
    if (key === 'Backspace' && selectionStart === selectionEnd) {
      const begin = chipBefore(shown, selectionStart);
      if (begin !== null) event.currentTarget.setSelectionRange(begin, selectionStart);
    }
    if (chosen === undefined) return;
    if (key === 'ArrowDown') setPicked((picked + 1) % found.length);
    else if (key === 'ArrowUp') setPicked((picked - 1 + found.length) % found.length);
    else if (key === 'Enter' || key === 'Tab') cite(conceptNumber(chosen.id));
    else if (key === 'Escape') setAsked(null);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const optionId = (concept: Concept) => `${menuId}-${concept.id}`;
  return (
    <div className="answer-field">
      <PaintedText shown={shown} markAt={asked?.at ?? null} />
      <textarea
        ref={field}
        value={shown}
        rows={1}
        spellCheck
        aria-labelledby={labelledBy}
        aria-describedby={describedBy}
        aria-autocomplete="list"
        aria-controls={chosen && menuId}
        aria-activedescendant={chosen && optionId(chosen)}
        onChange={({ target }) => {
          const kept = keptText(target.value);
          if (shownText(kept) !== target.value)
            caret.current = shownText(keptText(target.value.slice(0, target.selectionStart))).length;
          onChange(kept);
          look(target);
        }}
        onSelect={({ currentTarget }) => look(currentTarget)}
        onBlur={() => setAsked(null)}
        onKeyDown={onKeyDown}
        {...rest}
      />
      {chosen && <ConceptMenu id={menuId} concepts={found} chosen={chosen} idOf={optionId} onPick={cite} />}
      <span className="sr-only" role="status">
        {chosen &&
          `${found.length} ${found.length === 1 ? 'concept' : 'concepts'}. Press Enter to cite ${chosen.name}.`}
      </span>
    </div>
  );
}
