'use client';
/** An attempt from start to end along a vertical axis. The mouse or the C key marks versions to compare. */
import { useEffect, useRef, useState } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { minuteMs } from '#contract/time-units.ts';
import { Link } from '../controls/link.tsx';
import { isWriting, shortcutOf } from '../keyboard/shortcut.ts';
import { signOf, toneClass } from '../signs/status.tsx';
import { CompareForm } from './compare-form.tsx';
import { suggestedPair, inTimeOrder, mark } from './compared-pair.ts';
import { spanText, pauseText } from './time-words.ts';
import type { TimelineItem } from './timeline-item.ts';
import { TimelineSign } from './timeline-sign.tsx';
import './timeline.css';

interface TimelineProps {
  items: readonly TimelineItem[];
  /** Milliseconds since 1970. */
  startedAt: number;
  /** The comparison page's URL. */
  compareHref: string;
}

export function Timeline({ items, startedAt, compareHref }: TimelineProps) {
  const comparable = items.filter((item) => item.comparable);
  const order = comparable.map(({ id }) => id);
  const [marked, setMarked] = useState<string[]>([]);
  const [left, right] =
    marked.length === 0 ? suggestedPair(comparable) : inTimeOrder([...marked, ...order.slice(-1)].slice(0, 2), order);
  const list = useRef<HTMLDivElement>(null);
  const toggle = (id: string) => setMarked((before) => mark(before, id));

  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const key = shortcutOf(event, ['c', 'j', 'k']);
      if (key === undefined || isWriting(event.target)) return;
      const rows = [...(list.current?.querySelectorAll<HTMLElement>('[data-item]') ?? [])];
      const at = rows.findIndex((row) => row.contains(document.activeElement));
      if (key === 'c' && at >= 0) {
        const id = rows[at]!.dataset['comparable'];
        if (id) toggle(id);
      }
      if (key !== 'j' && key !== 'k') return;
      const linked = rows.flatMap((row, index) => {
        const link = row.querySelector<HTMLElement>('a');
        return link ? [{ link, index }] : [];
      });
      const next =
        key === 'j' ? linked.find(({ index }) => index > at) : linked.findLast(({ index }) => index < at || at < 0);
      next?.link.focus();
    };
    document.addEventListener('keydown', onKey);
    return () => document.removeEventListener('keydown', onKey);
  }, []);
  // Once two versions are marked, one key opens the comparison.
  useEffect(() => {
    if (marked.length === 2) list.current?.querySelector<HTMLElement>('[data-compare]')?.focus({ preventScroll: true });
  }, [marked]);

  const gaps = gapsBetween(items.map(({ at }) => at));
  return (
    <div ref={list}>
      {comparable.length > 1 && (
        <div className="timeline-tools">
          <CompareForm
            action={compareHref}
            choices={comparable.map(({ id, title, at }) => ({ id, name: `${title}, ${spanText(at - startedAt)}` }))}
            left={left}
            right={right}
            onChange={(side, id) => setMarked(side === 'left' ? [id, right!] : [left!, id])}
          />
          <p className="text-12 text-ink-3 max-wide:hidden">
            <kbd translate="no">J</kbd> <kbd translate="no">K</kbd> next and previous, <kbd translate="no">C</kbd> mark
            for comparison
          </p>
        </div>
      )}
      <ol className="timeline" aria-label="Timeline">
        {items.map((item, index) => (
          <Row
            key={item.id}
            item={item}
            gap={gaps[index]!}
            since={item.at - startedAt}
            marked={marked.includes(item.id)}
            onMark={comparable.length > 1 && item.comparable ? () => toggle(item.id) : null}
          />
        ))}
      </ol>
    </div>
  );
}

interface RowProps {
  item: TimelineItem;
  gap: Gap;
  since: number;
  marked: boolean;
  onMark: (() => void) | null;
}

function Row({ item, gap, since, marked, onMark }: RowProps) {
  return (
    <>
      {gap.kind === 'cut' && (
        <li className="timeline-cut" data-overtime={item.overtime || undefined}>
          <span className="text-12 text-ink-3">{pauseText(gap.ms)} idle</span>
        </li>
      )}
      <li
        className="timeline-row"
        data-item={item.glyph.kind}
        data-comparable={onMark ? item.id : undefined}
        data-marked={marked || undefined}
        data-overtime={item.overtime || undefined}
        data-ahead={item.ahead || undefined}
        style={gap.kind === 'open' ? { paddingTop: gap.px } : undefined}
      >
        <span className="num timeline-time">{spanText(since)}</span>
        <span className="timeline-axis">
          <TimelineSign glyph={item.glyph} />
        </span>
        <span className="timeline-what">
          {item.href ? (
            <Link href={item.href} className="quiet timeline-title hover:underline">
              {item.title}
            </Link>
          ) : (
            <span className="timeline-title text-ink-2">{item.title}</span>
          )}
          {item.aside && <span className="timeline-aside">{item.aside}</span>}
          <Detail item={item} />
        </span>
        <span className="num timeline-figures">{item.figures}</span>
        {onMark ? (
          <button
            type="button"
            className="timeline-mark"
            aria-pressed={marked}
            aria-label={`${marked ? 'Marked' : 'Mark'} ${item.title} for comparison`}
            aria-keyshortcuts="C"
            onClick={onMark}
          >
            {marked ? 'marked' : 'mark'}
          </button>
        ) : (
          <span />
        )}
      </li>
    </>
  );
}

function Detail({ item: { glyph, detail } }: { item: TimelineItem }) {
  const sign = glyph.kind === 'submission' ? signOf(glyph.outcome, glyph.headway) : null;
  if (sign === null && detail === '') return null;
  return (
    <span className="timeline-detail">
      {sign && <span className={`font-medium ${toneClass[sign.tone]}`}>{sign.word}</span>}
      {sign && detail && ': '}
      {visibleText(detail)}
    </span>
  );
}

/** The gap before an event: a distance in px, or the length of a cut in ms. */
type Gap = { kind: 'open'; px: number } | { kind: 'cut'; ms: number };

/** The length of a minute on the axis. Pauses longer than `cutMs` are cut. */
const pxPerMinute = 14;
const cutMs = 4 * minuteMs;

/** `times` are ascending ms from any origin. Returns one gap per event, and the first is zero. */
export function gapsBetween(times: readonly number[]): Gap[] {
  return times.map((at, index): Gap => {
    const ms = at - (times[index - 1] ?? at);
    return ms > cutMs ? { kind: 'cut', ms } : { kind: 'open', px: Math.round((ms / minuteMs) * pxPerMinute) };
  });
}
