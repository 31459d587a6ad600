'use client';
/** What a field needs to save its text as a remark, and to insert and remove saved ones. */
import { use, useState, type KeyboardEvent, type RefObject } from 'react';
import type { SavedRemark } from '#server/work/review/saved-remarks.ts';
import { shortcutOf } from '#ui/keyboard/shortcut.ts';
import { SavedRemarksContext } from './use-saved-remarks.ts';

/** `start`: the slash's index. `words`: what follows it, up to the caret. */
export type Slash = { start: number; words: string };

/** A slash asks only at the start of a word, so “and/or” and “this / that” are just text. */
export function slashAt(text: string, caret: number): Slash | null {
  const [asked, words] = /(?<=^|\s)\/((?:[^\s/][^\n/]{0,59})?)$/.exec(text.slice(0, caret)) ?? [];
  return asked === undefined ? null : { start: caret - asked.length, words: words! };
}

const folded = (text: string): string => text.normalize('NFKD').replaceAll(/\p{M}/gu, '').toLowerCase();

/** The remarks that hold every word, in any order and regardless of case and accents. */
export function matching<Remark extends { text: string }>(remarks: readonly Remark[], words: string): Remark[] {
  const wanted = folded(words).split(/\s+/);
  return remarks.filter(({ text }) => wanted.every((word) => folded(text).includes(word)));
}

/** The result of the last save or removal. Typing clears it. */
type Said = { kind: 'saved' } | { kind: 'removed'; text: string } | { kind: 'refused'; message: string };

export interface BoxedText {
  value: string;
  readOnly: boolean;
  onChange(text: string): void;
}

export function useRemarkBox(field: RefObject<HTMLTextAreaElement | null>, { value, readOnly, onChange }: BoxedText) {
  const saved = use(SavedRemarksContext)!;
  /** Where the reviewer last typed. Null once they move on, so that a slash in older text opens nothing. */
  const [typedTo, setTypedTo] = useState<number | null>(null);
  const [place, setPlace] = useState(0);
  const [said, setSaid] = useState<Said | null>(null);
  const slash = typedTo === null || readOnly ? null : slashAt(value, typedTo);
  const offered = slash === null ? [] : matching(saved.remarks, slash.words);
  const chosen = offered[Math.min(place, offered.length - 1)];

  const typed = () => {
    setTypedTo(field.current!.selectionEnd);
    setPlace(0);
    setSaid(null);
    onChange(field.current!.value);
  };
  const close = () => setTypedTo(null);
  const put = (text: string, start: number, end: number) => {
    const box = field.current!;
    // Not `setRangeText`, which React would not notice.
    box.value = value.slice(0, start) + text + value.slice(end);
    box.focus();
    box.setSelectionRange(start + text.length, start + text.length);
    typed();
  };
  const ask = () => {
    const at = field.current!.selectionEnd;
    if (chosen === undefined) put(/\S$/.test(value.slice(0, at)) ? ' /' : '/', at, at);
  };
  const insert = ({ text }: SavedRemark) => {
    put(text, slash!.start, typedTo!);
    close();
  };
  const report = (refusal: string | null, done: Said) =>
    setSaid(refusal === null ? done : { kind: 'refused', message: refusal });
  const save = async (text = value) => report(await saved.save(text), { kind: 'saved' });
  const remove = async ({ id, text }: SavedRemark) => report(await saved.remove(id), { kind: 'removed', text });

  const keys = (event: KeyboardEvent): Record<string, () => void> => {
    const always = { 'Ctrl+s': () => void save() };
    if (chosen === undefined) return always;
    const step = (by: number) => () => setPlace((offered.indexOf(chosen) + by + offered.length) % offered.length);
    const inList = { ArrowDown: step(1), ArrowUp: step(-1), Enter: () => insert(chosen), Escape: close };
    return event.shiftKey ? { Delete: () => void (event.repeat || remove(chosen)) } : { ...always, ...inList };
  };
  /** Prevents the default of a key that it uses. */
  const onKeyDown = (event: KeyboardEvent) => {
    const does = keys(event);
    const key = shortcutOf(event.nativeEvent, Object.keys(does));
    if (key === undefined) return;
    event.preventDefault();
    does[key]!();
  };
  const onSelect = () => field.current!.selectionEnd !== typedTo && close();
  const count = saved.remarks.length;
  return { count, offered, chosen, said, typed, close, ask, insert, save, remove, onKeyDown, onSelect };
}

export type RemarkBoxState = ReturnType<typeof useRemarkBox>;
