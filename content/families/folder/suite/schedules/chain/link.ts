/** One request of a chain, and which of the messages that it causes get through. */
import type { Letter } from '../../play/scene.ts';
import { type Circle, has } from './circle.ts';

/**
 * How a request gets stuck, and in which round of its messages. If it is `narrowed`, it reaches fewer nodes than a majority.
 * If it is `deafened`, it reaches a majority, but their answers wait.
 */
export interface Snag {
  kind: 'narrowed' | 'deafened';
  round: number;
  /** If it is narrowed, it reaches one other node, and seldom its own. Default: by chance. */
  missesItself?: true;
}

export class Link {
  readonly node: number;
  readonly isQuery: boolean;
  /** The life of its node in which it came. */
  readonly life: number;
  /** The nodes that its node can talk to. */
  circle: Circle = 0;
  /** Those that it should prefer. */
  meets: Circle = 0;
  /** How many events of its node have sent its messages, and the last of them. */
  rounds = 0;
  lastRoundIn = -1;
  snag: Snag | undefined;
  /** See `Wish`. */
  roams = false;
  /** The chain has moved on. */
  isOver = false;
  isAnswered = false;
  /** Its slow messages, and all that were sent to its node. */
  readonly held: Letter[] = [];
  readonly answers: Letter[] = [];

  constructor(node: number, isQuery: boolean, life: number) {
    this.node = node;
    this.isQuery = isQuery;
    this.life = life;
  }

  get isStuck(): boolean {
    return this.snag !== undefined && this.rounds >= this.snag.round;
  }

  passes({ flight: { from, to } }: Letter): boolean {
    if (to !== this.node || from === to) return has(this.circle, to);
    return !(this.isStuck && this.snag!.kind === 'deafened');
  }
}
