/** What a verdict says that its executions went through, and what the program costs. */
import type { Description } from '#contract/folder/description.ts';
import type { BudgetUse } from '#contract/verdict/budget.ts';
import type { Cost } from '#contract/verdict/verdict.ts';
import type { Log } from '#grader/kit/world/log.ts';
import { budgetUses } from './play/budgets.ts';
import type { Played } from './play/findings.ts';
import { usualSizeOf } from './schedules/seeded.ts';

export class Coverage {
  readonly #description: Description;
  readonly #budgets: BudgetUse[] = [];
  readonly #nodes: number;
  /** In the executions without faults, on that many nodes. */
  #requests = 0;
  #messages = 0;

  constructor(description: Description) {
    this.#description = description;
    this.#nodes = usualSizeOf(description);
  }

  note({ execution: { cluster, clients, mail, faults }, hasSettled, budgets }: Played, log: Log): void {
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
    this.#budgets.push(...budgets);
    if (!hasSettled || cluster.scene || faults.kinds.size > 0 || cluster.ids.length !== this.#nodes) return;
    this.#requests += counts.request;
    this.#messages += mail.letters.length;
  }

  /** For a verdict. */
  costs(): { cost?: Cost; budgets?: BudgetUse[] } {
    const cost = this.#perRequest();
    const budgets = budgetUses(this.#description, this.#budgets);
    return { ...(cost && { cost }), ...(budgets && { budgets }) };
  }

  #perRequest(): Cost | undefined {
    if (this.#requests === 0) return undefined;
    return { messagesPerOperation: Math.round((10 * this.#messages) / this.#requests) / 10, nodes: this.#nodes };
  }
}
