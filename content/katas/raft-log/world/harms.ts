/** The damage that a client would see. Runs and games look for it too, so it is public. */
import { type Citation, finding, type Finding } from '#grader/check/finding.ts';
import type { Entry } from '../api.d.ts';
import { sameEntry } from './logs.ts';
import { named, type Turn } from './turn.ts';

type Event = Pick<Turn, 'id' | 'call' | 'after'>;

export interface Harm<E extends Event = Turn> {
  kind: keyof typeof harmHeadlines;
  /** The entry that is lost, its index, and the event that first committed it. */
  entry: Entry;
  index: number;
  committed: E;
  /** The event whose node has another entry there, or none. */
  lost: E;
}

export const harmHeadlines = {
  'two-commands': 'Two commands committed at one index',
  'lost-entry': 'A new leader lacks a committed entry',
};

/** The entries that any node has committed. */
export class Commits<E extends Event = Turn> {
  readonly #first: Pick<Harm<E>, 'entry' | 'index' | 'committed'>[] = [];

  /** Takes an execution's events in order, and returns the harm that this one shows. */
  note(event: E): Harm<E> | null {
    const { log, commitIndex } = event.after;
    for (let index = 1; index <= Math.min(commitIndex, log.length); index++) {
      const entry = log[index - 1]!;
      const first = this.#first[index - 1];
      if (first === undefined) this.#first.push({ entry, index, committed: event });
      else if (!sameEntry(first.entry, entry)) return { kind: 'two-commands', ...first, lost: event };
    }
    if (event.call?.method !== 'lead') return null;
    const missing = this.#first.find(({ entry, index }) => !sameEntry(entry, log[index - 1]));
    return missing ? { kind: 'lost-entry', ...missing, lost: event } : null;
  }
}

/** `cite` gives words such as "at 50 ms". */
export function harmTold<E extends Event>(harm: Harm<E>, cite: (event: E) => Citation): Finding {
  const { kind, entry, index, committed, lost } = harm;
  const first = `Node ${committed.id} committed ${named(entry)} as entry ${index}`;
  const other = named(lost.after.log[index - 1]);
  return kind === 'two-commands'
    ? finding`${first} ${cite(committed)}. Node ${lost.id} committed ${other} at the same index ${cite(lost)}.`
    : finding`${first} ${cite(committed)}. Node ${lost.id} won term ${lost.call!.given[0]!} ${cite(lost)}, with ${other} at that index. A leader overwrites its followers’ logs, so the committed entry is lost.`;
}
