'use client';
/** The filter, and a stretch of the writings that await review, oldest first. */
import { ChevronLeft, ChevronRight } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { grouped } from '#contract/text/counted.ts';
import { Link } from '#ui/controls/link.tsx';
import { Pane } from '#ui/desk/desk.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import { Filter } from './filter.tsx';
import type { QueueEntry, QueueView } from './queue-view.ts';

export function QueuePane({ queue, current }: { queue: QueueView; current: string }) {
  const body = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // Not `scrollIntoView`, which would also move the point from which Tab continues.
    const entry = body.current?.querySelector<HTMLElement>('[aria-current]');
    if (entry) body.current!.scrollTop = entry.offsetTop - body.current!.clientHeight / 2;
  }, [current]);
  return (
    <Pane name="queue" label="Queue">
      <div className="pane-head">
        <h2 className="grow">
          Waiting <span className="count ml-1">{grouped(queue.total)}</span>
        </h2>
        <span className="text-12 text-ink-3">oldest first</span>
      </div>
      <Filter menus={queue.menus} />
      <div ref={body} className="pane-body relative p-0" tabIndex={0} role="region" aria-label="Awaiting review">
        <ol className="queue" start={queue.start + 1}>
          {queue.entries.map((entry) => (
            <Entry key={entry.id} entry={entry} current={entry.id === current} />
          ))}
        </ol>
      </div>
      <Stretches queue={queue} />
      <p className="pane-foot max-wide:hidden">
        <span>
          <kbd translate="no">J</kbd> <kbd translate="no">K</kbd> next, previous
        </span>
      </p>
    </Pane>
  );
}

function Entry({ entry, current }: { entry: QueueEntry; current: boolean }) {
  const { href, writer, name, age, again, selfAssessed, held } = entry;
  return (
    <li aria-current={current ? 'true' : undefined}>
      <Link href={href} className="quiet">
        <span className="flex items-baseline gap-2">
          <b className="min-w-0 flex-1 truncate">
            <bdi>{visibleText(writer)}</bdi>
          </b>
          <span className="text-12 whitespace-nowrap text-ink-3">{age}</span>
        </span>
        <span className="block text-12 wrap-anywhere text-ink-2">
          {selfAssessed ? 'Self-assessed: ' : again && 'Resubmitted: '}
          {name}
        </span>
        {held && <span className="block text-12 text-ochre">A colleague has it open</span>}
      </Link>
    </li>
  );
}

function Stretches({ queue: { older, newer, start, entries } }: { queue: QueueView }) {
  if (older === null && newer === null) return null;
  return (
    <nav className="queue-stretches" aria-label="More of the queue">
      {older !== null && (
        <Link href={older} className="quiet">
          <ChevronLeft {...smallIcon} /> Older
        </Link>
      )}
      <span>
        {grouped(start + 1)} to {grouped(start + entries.length)}
      </span>
      {newer !== null && (
        <Link href={newer} className="quiet">
          Newer <ChevronRight {...smallIcon} />
        </Link>
      )}
    </nav>
  );
}
