/** The adversary that follows an order. It takes a step per millisecond, and waits only for the program's timers. */
import type { Adversary, Controls } from '../play/adversary.ts';
import type { Letter, Turn } from '../play/context.ts';
import type { Cluster, Fate } from '../play/script.ts';
import { messageType, type Order, type Step } from '../play/order.ts';

export class OrderFollower implements Adversary {
  readonly cluster: Cluster;
  readonly endAt = null;
  readonly isPatient = false;
  readonly #steps: readonly Step[];
  readonly #hasRepeats: boolean;
  #controls!: Controls;
  #next = 0;
  /** By node: the steps that it has taken, each with the index of its event in this execution. */
  readonly #taken: { step: Step; event: number }[][];
  /** By node: the timers that have fired since its last step. */
  readonly #fired: { type: string; event: number }[][];
  /** The step that waits for a timer. */
  #waiting: Step | undefined;

  constructor({ cluster, steps }: Order) {
    this.cluster = cluster;
    this.#steps = steps;
    this.#hasRepeats = steps.some((step) => step.kind === 'receive' && step.isRepeat);
    this.#taken = cluster.ids.map(() => []);
    this.#fired = cluster.ids.map(() => []);
  }

  begin(controls: Controls): void {
    this.#controls = controls;
    controls.at(Math.max(...this.cluster.startsAt) + 1, this.#goOn);
  }

  fateOf(): Fate {
    return 'slow';
  }

  mayRepeat(): boolean {
    return this.#hasRepeats;
  }

  after({ kind, node, event, sent }: Turn): void {
    if (kind !== 'timer') return;
    const type = messageType(sent[0] && this.#controls.mail.letters[sent[0].id]);
    this.#fired[node]!.push({ type, event });
    const waiting = this.#waiting;
    if (waiting?.kind !== 'timer' || waiting.node !== node || waiting.type !== type) return;
    this.#waiting = undefined;
    this.#controls.at(0, this.#goOn);
  }

  /** Takes the next step that still fits. */
  readonly #goOn = (): void => {
    const controls = this.#controls;
    for (; this.#next < this.#steps.length; this.#next++) {
      const step = this.#steps[this.#next]!;
      const { node } = step;
      if (step.kind === 'timer') {
        const fired = this.#fired[node]!;
        const place = fired.findIndex(({ type }) => type === step.type);
        if (place < 0) return this.#waitFor(step);
        this.#taken[node]!.push({ step, event: fired[place]!.event });
        fired.splice(0, place + 1);
      } else if (this.#take(step)) {
        this.#taken[node]!.push({ step, event: controls.clients.event });
        this.#fired[node] = [];
        this.#next++;
        // A node that has crashed restarts in the next millisecond.
        return controls.at(controls.world.now + (step.kind === 'crash' ? 2 : 1), this.#goOn);
      }
    }
    controls.abandon();
  };

  #waitFor(step: Step): void {
    const controls = this.#controls;
    this.#waiting = step;
    controls.at(controls.world.now + controls.timeoutMs + 2, () => {
      if (this.#waiting === step) controls.abandon();
    });
  }

  /** Returns whether the step fitted. */
  #take(step: Exclude<Step, { kind: 'timer' }>): boolean {
    const controls = this.#controls;
    const { node } = step;
    if (step.kind === 'request') return controls.decide({ ...step.request, node });
    if (step.kind === 'crash') return controls.decide({ kind: 'crash', node, downMs: step.downMs });
    const letter = this.#letterFor(step);
    if (!letter) return false;
    return controls.decide({ kind: letter.arrivals.length > 0 ? 'repeat' : 'release', message: letter.name }, letter);
  }

  /** The message from the same step of its sender. If that step is gone, the latest of its type stands in. */
  #letterFor({ node, from, sentIn, type, isRepeat }: Step & { kind: 'receive' }): Letter | undefined {
    const sender = this.#taken[from]!.findLast(({ step }) => step.event <= sentIn);
    const alike = this.#controls.mail.letters.filter(
      (letter) =>
        letter.event >= (sender?.event ?? 0) &&
        letter.flight.from === from &&
        letter.flight.to === node &&
        (isRepeat || letter.arrivals.length === 0) &&
        messageType(letter) === type,
    );
    return alike.at(sender?.step.event === sentIn ? 0 : -1);
  }
}
