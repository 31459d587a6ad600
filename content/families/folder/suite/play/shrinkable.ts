/** All that shrinking needs of a failing execution: its decisions and their times, without any message or state. */
import type { Played } from './findings.ts';
import type { Letter } from './scene.ts';
import type { Cluster, Timed, Trap } from './script.ts';

export interface Shrinkable {
  cluster: Cluster;
  decided: readonly Timed[];
  letters: readonly SentLetter[];
  /** The traps that sprang. */
  sprung: readonly { at: number; name: number; trap: Trap }[];
  /** By event, with the one in which the program threw. */
  times: readonly number[];
}

/** `arrivesAt` is Infinity if no copy was due. */
type SentLetter = Pick<Letter, 'name' | 'fate' | 'sentAt'> & { arrivesAt: number };

export function shrinkable({ execution, turns, unfinished }: Played): Shrinkable {
  const { cluster, decided, mail, sprung } = execution;
  return {
    cluster,
    decided,
    letters: mail.letters.map(({ name, fate, sentAt, arrivals }) => ({
      name,
      fate,
      sentAt,
      arrivesAt: arrivals[0] ?? Infinity,
    })),
    sprung: [...sprung].map(([event, { name, ...trap }]) => ({ at: turns[event]?.at ?? 0, name, trap })),
    times: turns.concat(unfinished ?? []).map(({ at }) => at),
  };
}
