import { stepMs, Timeline } from '#content/families/cluster/world/timeline.ts';
import { type Action, calmMs, delayMs, type LogSchedule, tickMs } from './schedule.ts';

/** Writes a fixed schedule. Proposals and ticks go to the node that was elected last, unless they name another. */
export class LogTimeline extends Timeline {
  readonly #actions: Action[] = [];
  #leader = 0;

  constructor(size: number) {
    super(size, delayMs);
  }

  /** Any node that it can reach may vote for it. */
  elect(leader: number): this {
    this.#leader = leader;
    this.#actions.push({ kind: 'elect', at: this.now, nodes: [leader, ...this.nodes.toSpliced(leader, 1)] });
    return this.wait(stepMs);
  }

  propose(times = 1, how: { again?: true } = {}): this {
    return this.#add(times, stepMs, { kind: 'propose', at: 0, nodes: [this.#leader], ...how });
  }

  tick(times = 1, how: { nodes?: number[]; back?: number; most?: number } = {}): this {
    return this.#add(times, tickMs, { kind: 'tick', at: 0, nodes: [this.#leader], ...how });
  }

  /** Heals the network and ends in a calm. */
  end({ standIns = [], ...changes }: Partial<LogSchedule['world'] & Pick<LogSchedule, 'standIns'>> = {}): LogSchedule {
    return { world: { ...this.heal().world(calmMs), ...changes }, actions: this.#actions, standIns };
  }

  #add(times: number, everyMs: number, action: Action): this {
    for (let left = times; left > 0; left--) {
      this.#actions.push({ ...action, at: this.now });
      this.wait(everyMs);
    }
    return this;
  }
}
