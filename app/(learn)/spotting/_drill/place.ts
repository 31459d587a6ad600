/**
 * A learner's place in the drill: the open story, their picks and the result. The tab keeps it until they move on, so
 * they can visit another page and come back to it. Callers pass in the storage, and its errors are ignored.
 */
import { z } from 'zod';
import { conceptId } from '#content/concepts/concept.ts';
import type { SpottingNow } from '#server/work/spotting/queries.ts';

const reasonsSchema = z.array(z.object({ id: conceptId, why: z.string() }));

const placeSchema = z.object({
  /** The question as the server asked it. */
  spotting: z.object({
    kind: z.literal('question'),
    question: z.object({ id: z.string(), text: z.string(), picks: z.union([z.literal(1), z.literal(2)]) }),
    again: z.boolean(),
    due: z.number(),
    unmet: z.number(),
    answered: z.number(),
  }),
  picked: z.array(conceptId),
  /** Null until it is answered. */
  result: z
    .object({
      kind: z.literal('answered'),
      earlier: z.boolean(),
      right: z.boolean(),
      picked: z.array(conceptId),
      shown: z.array(conceptId),
      why: z.string(),
      wrong: reasonsSchema,
      tempting: reasonsSchema,
      againAt: z.number().nullable(),
    })
    .nullable(),
});
export type DrillPlace = z.infer<typeof placeSchema>;

type PlaceStorage = Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>;

/** Keyed by the learner's id, so two people who share a browser never see each other's place. */
const keyOf = (account: string): string => `quorum-dojo/spotting/${account}`;

/** The place for a story that was just asked. */
export const placeAt = (spotting: Extract<SpottingNow, { kind: 'question' }>): DrillPlace => ({
  spotting,
  picked: [],
  result: null,
});

/**
 * Returns the place to resume from. Null if there is none, or if the learner has since answered elsewhere. `answered`
 * is the page's count of answers, which may or may not include the one whose result is stored.
 */
export function readPlace(storage: PlaceStorage, account: string, answered: number): DrillPlace | null {
  const place = tryTo(() => placeSchema.safeParse(JSON.parse(storage.getItem(keyOf(account)) ?? 'null')).data) ?? null;
  if (place === null) return null;
  const since = answered - place.spotting.answered;
  return since === 0 || (since === 1 && place.result !== null) ? place : null;
}

export const hasPlace = (storage: PlaceStorage, account: string): boolean =>
  (tryTo(() => storage.getItem(keyOf(account))) ?? null) !== null;

export function keepPlace(storage: PlaceStorage, account: string, place: DrillPlace): void {
  tryTo(() => storage.setItem(keyOf(account), JSON.stringify(place)));
}

export function dropPlace(storage: PlaceStorage, account: string): void {
  tryTo(() => storage.removeItem(keyOf(account)));
}

function tryTo<Value>(work: () => Value): Value | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}
