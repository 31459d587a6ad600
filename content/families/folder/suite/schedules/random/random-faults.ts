/**
 * The adversary of random faults. It reacts to a request, a reply, a restart and the order of a handler's calls, which
 * puts faults at the moments when they matter. Its short executions are the plain ones that steps and points go by.
 */
import type { Adversary, Controls } from '../../play/adversary.ts';
import type { Entry } from '../../play/clients.ts';
import type { Action, Letter, Turn } from '../../play/context.ts';
import type { Cluster, DownMs, Fate } from '../../play/script.ts';
import type { Mix } from '../mix.ts';
import { NodeFaults } from './node-faults.ts';
import type { Requests } from './traffic.ts';
import { NetworkFaults } from './network-faults.ts';

/** After so many messages a program has had enough faults, and after so many messages or events enough requests. */
const faultyMessagesMax = 1_500;
const busyMax = { usual: 10_000, sequence: 400 };

export class RandomFaults implements Adversary {
  readonly cluster: Cluster;
  readonly endAt = null;
  readonly isPatient: boolean;
  readonly #mix: Mix;
  readonly #traffic: Requests;
  #controls!: Controls;
  #network!: NetworkFaults;
  #nodes!: NodeFaults;
  #isCalming = false;

  constructor(mix: Mix, traffic: Requests) {
    this.#mix = mix;
    this.#traffic = traffic;
    this.cluster = traffic.cluster;
    this.isPatient = this.#mix.isPatient;
  }

  begin(controls: Controls): void {
    this.#controls = controls;
    this.#network = new NetworkFaults(this.#mix, controls);
    this.#nodes = new NodeFaults(this.#mix, controls);
    this.#traffic.begin(controls, {
      rest: (until) => {
        this.#network.rest(until);
        this.#nodes.restsUntil = until;
      },
      calm: (then) => this.#calm(then),
      stir: () => {
        if (this.#isCalming) return;
        this.#network.perhapsCut();
        this.#nodes.countRequest();
      },
    });
  }

  fateOf(letter: Letter): Fate {
    return this.#network.fateOf(letter);
  }

  mayRepeat(): boolean {
    return this.#mix.faults.has('duplicates');
  }

  trap(_event: number, done: readonly Action[], next: Action): DownMs | undefined {
    return this.#nodes.trap(done, next);
  }

  after(turn: Turn, seen: readonly Entry[]): void {
    this.#traffic.after?.(turn, seen);
    const { mail, clients } = this.#controls;
    const messages = mail.letters.length;
    const isBusy = Math.max(turn.event, messages) > busyMax[this.#mix.style === 'sequence' ? 'sequence' : 'usual'];
    if (isBusy || clients.isHalfFull) this.#traffic.quit();
    if (this.#isCalming) return;
    this.#network.after(turn);
    this.#nodes.after(turn, seen);
    if (messages > faultyMessagesMax) this.#calm(() => undefined);
  }

  #calm(then: () => void): void {
    this.#isCalming = true;
    this.#controls.at(0, () => {
      this.#controls.decide({ kind: 'calm' });
      then();
    });
  }
}
