'use client';
/** A violation's sentence with the numbers of its causes. Each number leads to its event. */
import { visibleText } from '#content/words/visible-text.ts';
import { citedParts, type Citing, type Sentence } from './citations.ts';

interface CitedSentenceProps {
  message: Sentence;
  told: Citing;
  /** Called with the event under the pointer, or `null` when the pointer leaves. */
  onActive?: (event: number | null) => void;
  onPick?: (event: number) => void;
}

export function CitedSentence({ message, told, onActive, onPick }: CitedSentenceProps) {
  return citedParts(message, told).map((part, index) =>
    part.kind === 'text' ? (
      <span key={index}>{withCode(part.text)}</span>
    ) : (
      <span key={index} className="whitespace-nowrap">
        {visibleText(part.word)}
        <button
          type="button"
          className={`ref ${part.broken ? 'ref-broken' : ''}`}
          aria-label={`Cause ${part.number}, event ${part.event}`}
          onPointerEnter={() => onActive?.(part.event)}
          onPointerLeave={() => onActive?.(null)}
          onFocus={() => onActive?.(part.event)}
          onClick={() => onPick?.(part.event)}
          onBlur={() => onActive?.(null)}
        >
          <span>{part.number}</span>
        </button>
      </span>
    ),
  );
}

/** Text between two backticks is code. A single backtick is one of the learner's characters. */
export const withCode = (text: string) =>
  text.split(/(`[^`]+`)/).map((part, index) =>
    index % 2 === 1 ? (
      <code key={index} translate="no">
        {visibleText(part.slice(1, -1))}
      </code>
    ) : (
      visibleText(part)
    ),
  );
