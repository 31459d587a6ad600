'use client';
/** Each replica's log as a row of boxes. It is a table, so that a screen reader gives a box's node and index. */
import { useEffect, useRef } from 'react';
import { inLine } from '#content/words/reading.ts';
import type { LogRow, Logs } from '#contract/verdict/logs.ts';

/** The stylesheet has this many colours for terms. */
const hues = 5;

export function LogBoxes({ logs, title = 'Logs' }: { logs: Logs; title?: string }) {
  const { rows, lost, room = 0 } = logs;
  const longest = Math.max(1, ...rows.map(({ entries }) => entries.length));
  const indexes = Array.from({ length: Math.max(longest, room) }, (_, place) => place + 1);
  const scroller = useIndexInSight(lost?.index ?? rows.find(({ acted }) => acted)?.entries.length ?? longest);
  return (
    <div className="logs">
      <div ref={scroller} className="scroll-sideways" tabIndex={0} role="group" aria-label={title}>
        <table aria-label={title}>
          <thead>
            <tr>
              <th scope="col">{title}</th>
              {indexes.map((index) => (
                <th key={index} scope="col" data-index={index}>
                  <span className="sr-only">Entry </span>
                  {index}
                </th>
              ))}
              <th scope="col">
                Commit<span className="sr-only"> index</span>
              </th>
            </tr>
          </thead>
          <tbody>
            {rows.map((row) => (
              <tr key={row.name} data-acted={row.acted || undefined}>
                <th scope="row">
                  <b>{row.name}</b> <span data-leads={row.leads || undefined}>{row.status}</span>
                </th>
                {indexes.map((index) => (
                  <td key={index}>
                    <Box row={row} index={index} lost={lost} />
                  </td>
                ))}
                <td>{row.commitIndex === null ? '–' : inLine(row.commitIndex, 5)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <Key logs={logs} />
    </div>
  );
}

function Box({ row, index, lost }: { row: LogRow; index: number; lost: Logs['lost'] }) {
  const entry = row.entries[index - 1];
  if (!entry) return null;
  const { term, command } = entry;
  const marks = [
    index <= (row.commitIndex ?? 0) && 'committed',
    index > (row.saved ?? Infinity) && 'unsaved',
    index === lost?.index && term === lost.term && command === lost.command && 'lost',
  ].filter(Boolean);
  return (
    <span
      className="log-box"
      data-hue={term % hues}
      data-marks={marks.join(' ')}
      role="img"
      aria-label={[`“${inLine(command, 12)}” of term ${term}`, ...marks].join(', ')}
      translate="no"
    >
      <b>{inLine(term, 4)}</b>
      {inLine(command, 3)}
    </span>
  );
}

function Key({ logs: { rows, lost } }: { logs: Logs }) {
  return (
    <p className="logs-key">
      <span className="log-box" aria-hidden="true">
        <b>term</b>command
      </span>
      <span className="log-box" data-marks="committed" aria-hidden="true">
        committed
      </span>
      {rows.some(({ entries, saved = Infinity }) => saved < entries.length) && (
        <span className="log-box" data-marks="unsaved" aria-hidden="true">
          unsaved
        </span>
      )}
      {lost && <strong>{`Lost: entry ${lost.index}, “${inLine(lost.command, 12)}” of term ${lost.term}`}</strong>}
    </p>
  );
}

/** Scrolls long logs sideways to an index. `scrollIntoView` would move the page too. */
function useIndexInSight(index: number) {
  const scroller = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const box = scroller.current!;
    const head = box.querySelector<HTMLElement>(`[data-index="${index}"]`);
    const commits = box.querySelector<HTMLElement>('thead th:last-child')!;
    // A hidden pane cannot scroll, so this waits until the logs have a size.
    const observer = new ResizeObserver(() => {
      box.scrollLeft = head ? head.offsetLeft + 2 * head.offsetWidth + commits.offsetWidth - box.clientWidth : 0;
    });
    observer.observe(box);
    return () => observer.disconnect();
  }, [index]);
  return scroller;
}
