'use client';
/** A violation's sentence with the numbers of its causes. Each number leads to its event. */
import { visibleText } from '#content/words/visible-text.ts';
import { hasRightToLeft } from '#contract/text/direction.ts';
import { citedParts, type Citing, type Sentence } from './citations.ts';

interface CitedSentenceProps {
  message: Sentence;
  told: Citing;
  /** Called with the event under the pointer, or `null` when the pointer leaves. */
  onActive?: (event: number | null) => void;
  onPick?: (event: number) => void;
}

export function CitedSentence({ message, told, onActive, onPick }: CitedSentenceProps) {
  const isTwoWay = hasRightToLeft(typeof message === 'string' ? message : message.message);
  const parts = citedParts(message, told).map((part, index) =>
    part.kind === 'text' ? (
      <span key={index}>{withCode(part.text, isTwoWay ? 'ltr' : undefined)}</span>
    ) : (
      <span key={index} className="whitespace-nowrap">
        {visibleText(part.word)}
        <Citation cause={part} onActive={onActive} onPick={onPick} />
      </span>
    ),
  );
  return isTwoWay ? <span className="two-way">{parts}</span> : parts;
}

interface CitationProps extends Pick<CitedSentenceProps, 'onActive' | 'onPick'> {
  cause: { number: number; event: number; broken: boolean };
}

/** A button only if a click leads somewhere. */
function Citation({ cause: { number, event, broken }, onActive, onPick }: CitationProps) {
  const mark = {
    className: `ref ${broken ? 'ref-broken' : ''}`,
    'aria-label': `Cause ${number}, event ${event}`,
    onPointerEnter: () => onActive?.(event),
    onPointerLeave: () => onActive?.(null),
    children: <span>{number}</span>,
  };
  return onPick ? <button type="button" {...mark} onClick={() => onPick(event)} /> : <span role="img" {...mark} />;
}

/** Text between two backticks is code. A single backtick is one of the learner's characters. */
export const withCode = (text: string, dir?: 'ltr') =>
  text.split(/(`[^`]+`)/).map((part, index) =>
    index % 2 === 1 ? (
      <code key={index} translate="no" dir={dir}>
        {visibleText(part.slice(1, -1))}
      </code>
    ) : (
      visibleText(part)
    ),
  );
