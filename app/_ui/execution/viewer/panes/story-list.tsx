'use client';
/** The execution as a list, one event per line. Screen readers use it instead of the diagram. */
import { ChevronRight } from 'lucide-react';
import { memo, type MouseEvent } from 'react';
import { CauseNumber } from '#ui/execution/story/cause-number.tsx';
import type { Line } from '#ui/execution/story/fold.ts';
import { gapBefore } from '#ui/execution/story/gaps.ts';
import { smallIcon } from '#ui/signs/icon.ts';
import { hasOutcome, type Narration } from '../stepping/narration.ts';
import { Outcome } from '../stepping/outcome.tsx';
import { eventOf } from '../stepping/steps.ts';
import type { Moves } from '../stepping/use-stepping.ts';
import { CommentMark, hasComments } from './comments.tsx';
import { useWindow } from './use-window.ts';

export interface StoryProps {
  narration: Narration;
  lines: readonly Line[];
  place: number;
  /** The events that led to the violation; empty if nothing broke. */
  past: ReadonlySet<number>;
  /** The events that have a conversation. */
  marked?: ReadonlySet<number>;
  moves: Moves;
}

/** The typical row height, in pixels. */
const estimate = 46;

export const StoryList = memo(function StoryList({ narration, lines, place, past, marked, moves }: StoryProps) {
  const { box, onScroll, first, last, before, after } = useWindow({ rows: lines, current: place, estimate });
  // One listener serves all rows, so that their props never change.
  const onClick = ({ target }: MouseEvent) => {
    const row = (target as Element).closest<HTMLElement>('[data-row]');
    const line = row && lines[Number(row.dataset.row)];
    if (!line) return;
    if (line.kind === 'event') moves.to(line.index);
    else moves.open(line.first, line.last);
  };
  return (
    <div ref={box} className="story-box" onScroll={onScroll} onClick={onClick}>
      <ol className="story" style={{ paddingTop: before, paddingBottom: after }}>
        {lines.slice(first, last).map((line, by) => (
          <StoryRow
            key={eventOf(line)}
            line={line}
            row={first + by}
            rows={lines.length}
            current={first + by === place}
            led={line.kind === 'event' && past.has(line.index)}
            aside={past.size > 0 && line.kind === 'event' && !past.has(line.index)}
            missing={gapBefore(narration.trace, lines, first + by)}
            commented={hasComments(line, marked)}
            narration={narration}
          />
        ))}
      </ol>
    </div>
  );
});

interface StoryRowProps {
  line: Line;
  row: number;
  rows: number;
  current: boolean;
  /** Whether it led to the violation. */
  led: boolean;
  /** Whether it is irrelevant to the violation. */
  aside: boolean;
  /** What the trace omits before it. */
  missing: string | null;
  commented: boolean;
  narration: Narration;
}

const StoryRow = memo(function StoryRow(props: StoryRowProps) {
  const { line, row, rows, current, led, aside, missing, commented, narration } = props;
  const broken = line.kind === 'event' && line.index === narration.violatedAt;
  return (
    <li
      data-row={row}
      aria-setsize={rows}
      aria-posinset={row + 1}
      aria-current={current ? 'step' : undefined}
      className={broken ? 'led broken' : led ? 'led' : aside ? 'aside' : undefined}
    >
      {missing !== null && <p className="story-gap">{missing} omitted</p>}
      <button type="button" tabIndex={current ? 0 : -1} aria-expanded={line.kind === 'fold' ? false : undefined}>
        {line.kind === 'event' ? <Event event={line.index} narration={narration} /> : <Fold line={line} />}
        {commented && <CommentMark />}
      </button>
    </li>
  );
});

function Event({ event, narration }: { event: number; narration: Narration }) {
  const { trace, names, telling, violatedAt } = narration;
  const { action } = telling.event(event);
  const lane = trace.events[event]!.node;
  return (
    <>
      <span className="story-at">{narration.figure(event)}</span>
      <span className="story-n" title={names.head(lane)}>
        <span className="sr-only">{names.head(lane)}: </span>
        <span aria-hidden="true">{names.short(lane)}</span>
      </span>
      <span className="min-w-0">
        <b>{action}</b> <CauseNumber number={narration.numberOf(event)} broken={event === violatedAt} />
        {hasOutcome(narration, event) && (
          <span className="block">
            <Outcome narration={narration} event={event} />
          </span>
        )}
      </span>
    </>
  );
}

const Fold = ({ line }: { line: Extract<Line, { kind: 'fold' }> }) => (
  <>
    <span className="story-at" />
    <ChevronRight {...smallIcon} className="mt-px" />
    <span>{line.what}</span>
  </>
);
