/** Logs what each node sends and stores. Only a scene does, because measuring every message takes time. */
import type { CostLog } from '#contract/folder/costs.ts';
import { costStepMs } from '#contract/folder/limits.ts';
import { bytesIn } from './bytes.ts';
import type { Carried } from './carried.ts';

export class Costs {
  readonly #log: CostLog;
  /** By node: the bytes on its disk. */
  readonly #stored: number[];

  constructor(ids: readonly number[]) {
    const empty = (): number[][] => ids.map(() => []);
    this.#log = { messages: empty(), bytesSent: empty(), bytesStored: empty() };
    this.#stored = ids.map(() => 0);
  }

  noteSent(node: number, at: number, message: Carried): void {
    const step = this.#stepAt(at);
    this.#log.messages[node]![step]! += 1;
    this.#log.bytesSent[node]![step]! += bytesIn(message);
  }

  noteSaved(node: number, at: number, state: Carried): void {
    const step = this.#stepAt(at);
    const stored = this.#log.bytesStored[node]!;
    this.#stored[node] = bytesIn(state);
    stored[step] = Math.max(stored[step]!, this.#stored[node]);
  }

  /** With every step up to this time. */
  logUpTo(at: number): CostLog {
    this.#stepAt(at);
    return this.#log;
  }

  /** Adds the steps up to that one, if they are missing. */
  #stepAt(at: number): number {
    const step = Math.floor(at / costStepMs);
    const { messages, bytesSent, bytesStored } = this.#log;
    while (messages[0]!.length <= step)
      for (const [node, stored] of this.#stored.entries()) {
        messages[node]!.push(0);
        bytesSent[node]!.push(0);
        bytesStored[node]!.push(stored);
      }
    return step;
  }
}
