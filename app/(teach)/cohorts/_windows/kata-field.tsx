'use client';
/** The kata that an exam's other dates ask, with a warning if that would be no fair test. */
import { useId } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import type { KataChoice } from '#server/cohorts/other-dates/other-katas.ts';
import { Select } from '#ui/controls/select.tsx';
import type { Holder } from './holders.ts';
import { kataWarnings } from './kata-warnings.ts';

interface KataFieldProps {
  /** The exam's usual kata comes first. */
  katas: readonly KataChoice[];
  holder: Holder;
  slug: string;
  onChoose: (slug: string) => void;
}

export function KataField({ katas, holder, slug, onChoose }: KataFieldProps) {
  const id = useId();
  const [usual, ...others] = katas;
  const own = others.filter(({ isOwn }) => isOwn);
  const warnings = kataWarnings(holder, katas.find((one) => one.slug === slug) ?? usual!);
  return (
    <div>
      <label htmlFor={id} className="field-label">
        Kata
      </label>
      <Select id={id} aria-describedby={`${id}-note`} value={slug} onChoose={onChoose}>
        {/* The hall may see the room on a projector. */}
        <option value={usual!.slug}>The exam’s usual kata</option>
        {options(others.filter(({ isOwn }) => !isOwn))}
        {own.length > 0 && <optgroup label="Own katas">{options(own)}</optgroup>}
      </Select>
      <div id={`${id}-note`} aria-live="polite">
        {slug !== usual!.slug && <p className="hint">It stays secret until they start, and earns the same points.</p>}
        {warnings.length > 0 && <p className="note note-ochre mt-2 wrap-anywhere">{warnings.join(' ')}</p>}
      </div>
    </div>
  );
}

const options = (katas: readonly KataChoice[]) =>
  katas.map(({ slug, title }) => (
    <option key={slug} value={slug}>
      {visibleText(title)}
    </option>
  ));
