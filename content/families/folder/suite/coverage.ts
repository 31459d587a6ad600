/** What a verdict says that its executions went through, and what a request costs the program in messages. */
import type { Description } from '#contract/folder/description.ts';
import type { Cost } from '#contract/verdict/verdict.ts';
import type { Log } from '#grader/kit/world/log.ts';
import type { Played } from './play/findings.ts';
import { usualSizeOf } from './schedules/seeded.ts';

export class Coverage {
  readonly #nodes: number;
  /** In the executions without faults, on that many nodes. */
  #requests = 0;
  #messages = 0;

  constructor(description: Description) {
    this.#nodes = usualSizeOf(description);
  }

  note({ execution: { cluster, clients, mail, faults }, hasSettled }: Played, log: Log): void {
    const { counts } = clients;
    let lost = 0;
    let repeated = 0;
    for (const { fate, arrivals } of mail.letters) {
      if (fate === 'lost' || fate === 'cut') lost++;
      if (arrivals.length > 1) repeated++;
    }
    log.reached('Requests', counts.request);
    log.reached('Messages sent', mail.letters.length);
    if (lost > 0) log.reached('Messages lost', lost);
    if (repeated > 0) log.reached('Messages duplicated', repeated);
    if (counts.crash > 0) log.reached('Crashes', counts.crash);
    if (!hasSettled || faults.kinds.size > 0 || cluster.ids.length !== this.#nodes) return;
    this.#requests += counts.request;
    this.#messages += mail.letters.length;
  }

  cost(): Cost | undefined {
    if (this.#requests === 0) return undefined;
    return { messagesPerOperation: Math.round((10 * this.#messages) / this.#requests) / 10, nodes: this.#nodes };
  }
}
