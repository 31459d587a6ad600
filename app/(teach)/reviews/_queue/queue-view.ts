/** The queue as a review's desk shows it. Every address in it keeps the filter. */
import { z } from 'zod';
import { dayMs, hourMs, minuteMs } from '#contract/time-units.ts';
import { now } from '#domain/clock.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { listHeld, selectQueueAround, type QueueFilter } from '#domain/work/writing/queue.ts';
import type { WritingRow } from '#domain/work/writing/versions.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { explanationsAddress, queueAddress, reviewAddress, type Query } from '#server/work/review/queue-filter.ts';
import { writingName } from '#ui/prose/writing-names.ts';
import { countOf, filterMenus } from './filter-menus.ts';
import { selectQueueFacts } from './select-queue-facts.ts';

/** Formats a waiting time in its largest whole unit. */
const units = [
  [dayMs, 'd'],
  [hourMs, 'h'],
  [minuteMs, 'min'],
] as const;

/** "3 d", "20 h", "5 min", "now" */
export function ageText(ms: number): string {
  const unit = units.find(([length]) => ms >= length);
  return unit ? `${Math.floor(ms / unit[0])} ${unit[1]}` : 'now';
}

export type QueueView = Awaited<ReturnType<typeof selectQueueView>>;
export type QueueEntry = QueueView['entries'][number];

/** `page` is set if the reviewer came from a page of explanations: to the text that precedes it, or to `first`. */
export async function selectQueueView(actor: Actor, writing: WritingRow, filter: QueueFilter, page: Query[string]) {
  const [around, facts] = await Promise.all([
    selectQueueAround(asViewer(actor), filter, writing.id),
    selectQueueFacts(actor),
  ]);
  const addressOf = (id: string | null) => (id === null ? null : reviewAddress(id, filter));
  const held = await listHeld(
    asViewer(actor),
    around.rows.map(({ id }) => id),
  );
  const time = now().getTime();
  const { kind, kata } = writing;
  const { cohort, section } = filter;
  const together = explanationsAddress(kata, filter, z.uuid().safeParse(page).data);
  const alike = kind === 'explanation' ? countOf(facts.tallies, { cohort, section, kind, kata }) : 0;
  const cameFromPage = kind === 'explanation' && page !== undefined;
  return {
    menus: filterMenus(facts, filter),
    total: around.total,
    start: around.start,
    entries: around.rows.map((row) => ({
      id: row.id,
      href: reviewAddress(row.id, filter),
      writer: row.writer,
      name: writingName(row, publicKatas, facts.titles),
      age: ageText(time - row.createdAt.getTime()),
      again: row.again,
      selfAssessed: row.selfAssessed,
      held: held.includes(row.id),
    })),
    older: addressOf(around.older),
    newer: addressOf(around.newer),
    filter,
    oldest: queueAddress(filter),
    hasNext: around.previous !== null,
    previous: addressOf(around.previous),
    /** Where a decision leads, if not to the next text. */
    afterwards: cameFromPage ? together : null,
    here: reviewAddress(writing.id, filter),
    /** The page that holds this kata's explanations, if it is worth opening. */
    together: alike > 1 || cameFromPage ? together : null,
  };
}
