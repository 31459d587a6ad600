/** The part of the review queue that a reviewer works on, as a page's address holds it. Pure. */
import { z } from 'zod';
import type { QueueFilter } from '#domain/work/writing/queue.ts';

export type Query = Readonly<Record<string, string | string[] | undefined>>;

const optional = <Value>(schema: z.ZodType<Value>) =>
  z.preprocess((given) => (given === '' ? undefined : given), schema.optional());
const slug = z.string().regex(/^[a-z\d-]{1,100}$/);

export const filterSchema = z.object({
  cohort: optional(z.uuid().toLowerCase()),
  // PostgreSQL's text cannot hold U+0000.
  section: optional(
    z
      .string()
      .max(1000)
      .refine((name) => !name.includes('\0')),
  ),
  kind: optional(z.enum(['analysis', 'argument', 'explanation'])),
  incident: optional(slug),
  kata: optional(slug),
});

/** Null if a value is malformed. Without a kind, an incident means its analyses and a kata its explanations. */
export function parseQueueFilter(query: Query): QueueFilter | null {
  const filter = filterSchema.safeParse(query).data;
  if (filter === undefined) return null;
  return { ...filter, kind: filter.kind ?? (filter.incident ? 'analysis' : filter.kata ? 'explanation' : undefined) };
}

function address(path: string, query: Readonly<Record<string, string | undefined>>): string {
  const given = Object.entries(query).filter((entry): entry is [string, string] => entry[1] !== undefined);
  return given.length === 0 ? path : `${path}?${new URLSearchParams(given).toString()}`;
}

/** Leads to the oldest text that matches and that no colleague has open. */
export const queueAddress = ({ cohort, section, kind, incident, kata }: QueueFilter): string =>
  address('/reviews', { cohort, section, kind, incident, kata });

/** Opens one text. `page` names the page of explanations to go back to after the decision. */
export const reviewAddress = (
  id: string,
  { cohort, section, kind, incident, kata }: QueueFilter,
  page?: string,
): string => address(`/reviews/${id}`, { cohort, section, kind, incident, kata, page });

/** Opens a page of a kata's explanations: the first, or the one that follows the text `after`. */
export const explanationsAddress = (kata: string, { cohort, section }: QueueFilter, after?: string): string =>
  address(`/reviews/explanations/${kata}`, { cohort, section, after });
