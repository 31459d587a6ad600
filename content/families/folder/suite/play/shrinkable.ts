/** All that shrinking needs of a failing execution: its decisions and their times, without any message or state. */
import type { Played } from './findings.ts';
import type { Letter } from './context.ts';
import { type Cluster, type Fate, type Script, type Timed, type Trap, usualDelayMs } from './script.ts';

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

/** The script that repeats an execution up to `endAt`, without the decisions that had no effect. */
export function writtenOut({ cluster, decided, letters, sprung }: Shrinkable, endAt: number | null): Script {
  const isPast = (at: number): boolean => at <= (endAt ?? Infinity);
  const fates = new Map<number, Fate>();
  for (const { name, fate, sentAt } of letters)
    if (fate !== 'cut' && fate !== usualDelayMs && isPast(sentAt)) fates.set(name, fate);
  return {
    kind: 'script',
    cluster,
    decisions: decided.filter(({ at }) => isPast(at)),
    fates,
    traps: new Map(sprung.filter(({ at }) => isPast(at)).map(({ name, trap }) => [name, trap])),
    endAt: endAt === null ? null : Math.ceil(endAt),
  };
}

/** The script that repeats a whole execution. An adversary may have abandoned it before any calm. */
export function wholeScript(played: Shrinkable): Script {
  const hasCalm = played.decided.some(({ kind }) => kind === 'calm');
  return writtenOut(played, hasCalm ? null : (played.times.at(-1) ?? 0));
}
