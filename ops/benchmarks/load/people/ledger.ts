/** What the learners note while they work. */
import { hash } from 'node:crypto';
import type { Acknowledged } from './tally.ts';

/** `hand-in`, the wait until the site accepts a job, is a released key of `--json`. */
export const waitKinds = [
  'page',
  'save',
  'hand-in',
  'run',
  'replay',
  'verdict',
  'check',
  'sign-in',
  'first-visit',
  'start',
  'editor',
  'result',
  'cohort',
] as const;
export type WaitKind = (typeof waitKinds)[number];

export interface Ledger extends Acknowledged {
  waits: Record<WaitKind, number[]>;
  /** For each saved draft, the milliseconds that the site asked the editor to leave before the next. */
  paces: number[];
  /** Checks of Go for which no worker had time. */
  checksPostponed: number;
  /** How often each thing went wrong. */
  errors: Record<string, number>;
}

export const createLedger = (): Ledger => ({
  drafts: [],
  jobs: [],
  waits: Object.fromEntries(waitKinds.map((kind) => [kind, [] as number[]])) as Ledger['waits'],
  paces: [],
  checksPostponed: 0,
  errors: {},
});

export const digestOf = (text: string | Uint8Array): string => hash('sha256', text, 'base64');

/** A failure counts as a wait, too: leaving out requests that timed out would flatter the site. */
export async function timed<T>(ledger: Ledger, kind: WaitKind, work: () => Promise<T>): Promise<T> {
  const began = performance.now();
  try {
    return await work();
  } finally {
    ledger.waits[kind].push(performance.now() - began);
  }
}

export function noteError({ errors }: Ledger, doing: string, error: unknown): void {
  const line = `${doing}: ${error instanceof Error ? error.message.split('\n')[0] : String(error)}`;
  errors[line] = (errors[line] ?? 0) + 1;
}
