'use client';
/** A submission's source, with each conversation under its line. A line's number opens a field there. */
import { Plus } from 'lucide-react';
import { type KeyboardEvent, memo, useEffect, useRef, useState } from 'react';
import type { Language } from '#contract/language/languages.ts';
import type { Side } from '#contract/teaching/conversation.ts';
import type { Token } from '#ui/listing/colour-lines.ts';
import { Coloured, hangingIndent, useColours } from '#ui/listing/coloured.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import { AtPlace, focusPlace, invitation } from './at-place.tsx';
import { isWorthColouring } from './source-lines.ts';
import type { Talk } from './use-discussion.ts';

/** The line to mark and go to. Each new object goes there again. */
export interface Picked {
  line: number;
  /** Whether its conversation, or a field to start one, takes the focus. */
  open: boolean;
}

interface CommentedSourceProps {
  lines: readonly string[];
  language: Language;
  talk: Talk | null;
  picked: Picked | null;
  onPick(picked: Picked): void;
}

const moves: Partial<Record<string, number>> = {
  ArrowUp: -1,
  ArrowDown: 1,
  PageUp: -20,
  PageDown: 20,
  Home: -Infinity,
  End: Infinity,
};

export function CommentedSource({ lines, language, talk, picked, onPick }: CommentedSourceProps) {
  const list = useRef<HTMLOListElement>(null);
  const tokens = useColours(isWorthColouring(lines) ? lines : null, language);
  /** The one line whose number Tab reaches. The arrows reach the others. */
  const [stop, setStop] = useState(1);
  const side = talk?.side;
  const writes = talk && talk.cohorts.length > 0 ? talk.side : null;
  useEffect(() => {
    const row = picked && list.current?.children[picked.line - 1];
    if (!row) return;
    const place = picked.open ? row.querySelector('.at-place:not(:empty)') : null;
    showWhole(row);
    if (place && side) focusPlace(place, side);
    else row.querySelector<HTMLElement>('.line-number')?.focus({ preventScroll: true });
  }, [picked, side]);

  const onKeyDown = (event: KeyboardEvent) => {
    const from = lineAt(event.target);
    const by = moves[event.key];
    if (from === null || by === undefined || event.altKey) return;
    event.preventDefault();
    const to = Math.min(Math.max(from + by, 1), lines.length);
    list.current?.children[to - 1]?.querySelector<HTMLElement>('.line-number')?.focus();
  };
  // A conversation beyond the lines that are shown stands at the last of them.
  const byLine = Map.groupBy(talk?.conversations ?? [], ({ place }) =>
    place.kind === 'line' ? Math.min(place.line, lines.length) : 0,
  );
  return (
    <ol
      ref={list}
      className="source-lines"
      onKeyDown={onKeyDown}
      onFocus={({ target }) => setStop(lineAt(target) ?? stop)}
      onClick={({ target }) => {
        const line = lineAt(target);
        if (line !== null && writes) onPick({ line, open: true });
      }}
    >
      {lines.map((text, index) => {
        const line = index + 1;
        const conversations = byLine.get(line) ?? [];
        const open = picked?.line === line && picked.open;
        return (
          <li key={line} data-marked={picked?.line === line || conversations.length > 0 || undefined}>
            <Line line={line} text={text} writes={writes} tokens={tokens?.[index]} stops={line === stop} />
            {talk && (open || conversations.length > 0) && (
              <AtPlace
                talk={talk}
                conversations={conversations}
                open={open}
                place={{ kind: 'line', line }}
                onLeave={() => onPick({ line, open: false })}
              />
            )}
          </li>
        );
      })}
    </ol>
  );
}

/** The line whose number this is, or is inside of. */
function lineAt(target: EventTarget): number | null {
  const number = target instanceof Element ? target.closest<HTMLElement>('.line-number') : null;
  return number && Number(number.dataset.line);
}

/** Scrolls only if some of the row is covered, so that a click on a line leaves the code where it was. */
function showWhole(row: Element): void {
  const { left, top, bottom } = row.getBoundingClientRect();
  const isInView = [top + 1, bottom - 1].every((y) => row.contains(document.elementFromPoint(left + 1, y)));
  if (!isInView) row.scrollIntoView({ block: 'center' });
}

interface LineProps {
  line: number;
  text: string;
  tokens: readonly Token[] | undefined;
  /** The reader's side, if they may write. */
  writes: Side | null;
  stops: boolean;
}

const Line = memo(function Line({ line, text, tokens, writes, stops }: LineProps) {
  const number = { className: 'line-number', 'data-line': line, tabIndex: stops ? 0 : -1 };
  return (
    <div className="source-line">
      {writes ? (
        <button type="button" {...number} aria-label={invitation(writes, `line ${line}`)}>
          {line}
          <Plus {...smallIcon} />
        </button>
      ) : (
        <span {...number}>{line}</span>
      )}
      <code style={hangingIndent(text)} translate="no">
        <Coloured tokens={tokens} text={text} />
        {'\n'}
      </code>
    </div>
  );
});
