/** The adversary that follows a script. */
import type { Adversary, Controls } from '../play/adversary.ts';
import type { Action, Letter } from '../play/context.ts';
import { type Cluster, type DownMs, type Fate, type Script, usualDelayMs } from '../play/script.ts';

export class Follower implements Adversary {
  readonly cluster: Cluster;
  readonly endAt: number | null;
  readonly isPatient = true;
  readonly #script: Script;
  /** By name. */
  readonly #letters = new Map<number, Letter>();
  /** The names of the messages that the script repeats. */
  readonly #repeated: ReadonlySet<number>;

  constructor(script: Script) {
    this.#script = script;
    this.cluster = script.cluster;
    this.endAt = script.endAt;
    this.#repeated = new Set(script.decisions.flatMap((one) => (one.kind === 'repeat' ? [one.message] : [])));
  }

  begin(controls: Controls): void {
    const { decisions } = this.#script;
    for (const decision of decisions)
      controls.at(decision.at, () => {
        controls.decide(decision, 'message' in decision ? this.#letters.get(decision.message) : undefined);
      });
    if (this.endAt === null) controls.at(decisions.at(-1)?.at ?? 0, () => controls.finish());
  }

  fateOf(letter: Letter): Fate {
    this.#letters.set(letter.name, letter);
    return this.#script.fates.get(letter.name) ?? usualDelayMs;
  }

  mayRepeat({ name }: Letter): boolean {
    return this.#repeated.has(name);
  }

  trap(event: number, done: readonly Action[]): DownMs | undefined {
    const trap = this.#script.traps.get(event);
    return trap?.calls === done.length ? trap.downMs : undefined;
  }
}
