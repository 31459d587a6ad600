'use client';
/** The short story of a kata of calls: a row per call, at the moment it takes effect. */
import { Fragment, memo, type MouseEvent, useMemo } from 'react';
import { wordsOf } from '#content/find-words.ts';
import type { CallRow } from '#content/words/kata-words.ts';
import { CauseNumber } from '#ui/execution/story/cause-number.tsx';
import { describeEvent } from '#ui/execution/story/describe.ts';
import { gapBefore } from '#ui/execution/story/gaps.ts';
import type { Narration } from '../stepping/narration.ts';
import { eventOf } from '../stepping/steps.ts';
import { CommentMark, hasComments } from './comments.tsx';
import type { StoryProps } from './story-list.tsx';
import { useWindow } from './use-window.ts';

const estimate = 30;

export const CallTable = memo(function CallTable(props: StoryProps & { calls: readonly CallRow[] }) {
  const { narration, lines, place, past, marked, moves, calls } = props;
  const { box, onScroll, first, last, before, after } = useWindow({ rows: lines, current: place, estimate });
  const callAt = useMemo(() => new Map(calls.map((call) => [call.event, call])), [calls]);
  const onClick = ({ target }: MouseEvent) => {
    const row = (target as Element).closest<HTMLElement>('[data-row]');
    if (row) moves.toLine(Number(row.dataset.row));
  };
  return (
    <div ref={box} className="story-box" onScroll={onScroll} onClick={onClick}>
      <table className="calls">
        <thead>
          <tr>
            {wordsOf(narration.trace).calls?.heads.map((head, place) => (
              <th key={head} scope="col" className={place === 0 ? 'num' : undefined}>
                {head}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          <Spacer height={before} />
          {lines.slice(first, last).map((line, by) => {
            const event = eventOf(line);
            const missing = gapBefore(narration.trace, lines, first + by);
            return (
              <Fragment key={event}>
                {missing !== null && (
                  <tr>
                    <td colSpan={4} className="story-gap">
                      {missing} omitted
                    </td>
                  </tr>
                )}
                <Row
                  event={event}
                  call={line.kind === 'event' ? callAt.get(event) : undefined}
                  folded={line.kind === 'fold' ? line.what : undefined}
                  row={first + by}
                  current={first + by === place}
                  aside={past.size > 0 && !past.has(event)}
                  commented={hasComments(line, marked)}
                  narration={narration}
                />
              </Fragment>
            );
          })}
          <Spacer height={after} />
        </tbody>
      </table>
    </div>
  );
});

const Spacer = ({ height }: { height: number }) =>
  height > 0 && (
    <tr aria-hidden="true">
      <td colSpan={4} className="border-0 p-0" style={{ height }} />
    </tr>
  );

interface RowProps {
  event: number;
  /** Absent if the row is a cited event that is not a call. */
  call: CallRow | undefined;
  /** What the row stands for, if that is more than one event. */
  folded: string | undefined;
  row: number;
  current: boolean;
  aside: boolean;
  commented: boolean;
  narration: Narration;
}

const Row = memo(function Row({ event, call, folded, row, current, aside, commented, narration }: RowProps) {
  const broken = event === narration.violatedAt;
  const words = call ?? otherRow(narration, event, folded);
  return (
    <tr
      data-row={row}
      aria-current={current ? 'step' : undefined}
      className={`${aside ? 'aside' : ''} ${broken ? 'broken' : ''}`}
    >
      <td className="num">{narration.figure(event)}</td>
      <td>{words.from !== '' && <span className="story-n">{words.from}</span>}</td>
      <th scope="row" colSpan={call ? 1 : 2}>
        <button type="button" tabIndex={current ? 0 : -1}>
          {words.call} <CauseNumber number={narration.numberOf(event)} broken={broken} />
          {commented && <CommentMark />}
        </button>
        {words.detail && <small>{words.detail}</small>}
      </th>
      {call && (
        <td className="font-mono" translate="no">
          {breakable(call.answer)}
          {call.remark && <small translate="yes">{call.remark}</small>}
        </td>
      )}
    </tr>
  );
});

function otherRow(
  { trace, names, telling }: Narration,
  index: number,
  folded?: string,
): Pick<CallRow, 'from' | 'call' | 'detail'> {
  if (folded !== undefined) return { from: '', call: folded };
  const event = trace.events[index]!;
  const { action, outcome } = telling.event(index);
  // A service's name is too long for the column of callers.
  if (wordsOf(trace).calls?.alsoLists?.(event)) return { from: '', call: describeEvent(trace, index), detail: outcome };
  return { from: names.short(event.node), call: action };
}

/** Names in capitals may break after an underscore: `STORE_UNAVAILABLE`. */
const breakable = (text: string) =>
  text.split('_').map((part, index) => (
    <Fragment key={index}>
      {index > 0 && '_'}
      {index > 0 && <wbr />}
      {part}
    </Fragment>
  ));
