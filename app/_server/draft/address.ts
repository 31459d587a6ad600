/** The parameters of the two routes under /api/drafts, and the drafts that they name. */
import { z } from 'zod';
import { standaloneTextSchema, type StandaloneText } from '#contract/attempt/draft.ts';
import { missing } from '../refusal.ts';
import { isUuid } from '../uuid.ts';
import type { DraftTarget } from './save.ts';
import { refused, type Refused } from './store.ts';

/** `explanation` and a kata's slug, or another kind and the id of a writing or review. */
export interface LeisureAddress {
  kind: string;
  of: string;
}

/** `attempt` is an id, or `practice` if there is no attempt yet: the body then names the kata. */
export type DraftAddress = { attempt: string } | LeisureAddress;

const kataSchema = z.object({ kata: z.string().max(100) });

/** Null if the address is malformed. Each kind keeps only the one field that it needs. */
export const leisureTextOf = ({ kind, of }: LeisureAddress): StandaloneText | null =>
  standaloneTextSchema.safeParse({ kind, kata: of, writing: of.toLowerCase(), review: of.toLowerCase() }).data ?? null;

/** The draft that a save is meant for. Checks only the address's form: the store finds out whether the draft exists. */
export function targetOf(address: DraftAddress, body: unknown): DraftTarget | Refused {
  if (!('attempt' in address)) {
    const leisure = leisureTextOf(address);
    return leisure === null ? refused('unknown', 'Text not found.') : { leisure };
  }
  const { attempt } = address;
  const unknown = refused('unknown', missing.attempt);
  if (attempt === 'practice') return kataSchema.safeParse(body).data ?? unknown;
  return isUuid(attempt) ? { attempt: attempt.toLowerCase() } : unknown;
}
