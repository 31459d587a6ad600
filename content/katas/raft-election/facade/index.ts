/**
 * Raft as frames, for every language but JavaScript. The suite checks each value, exactly as it does for JavaScript.
 *
 * Events: `boot` (id, peers, the disk or null) and `receive` (sender, message).
 * Calls: `send` (receiver, message), `save` (disk) and `done` (term, vote, state; after `boot` also id and log).
 * A disk is a list of term, vote and log, and a log lists its entries' terms. A message is its type, then its fields
 * in the contract's order.
 */
import type { OwnField } from '#contract/judge/judge-session.ts';
import type { Frame, Value } from '#contract/judge/program-protocol.ts';
import { dayMs } from '#contract/time-units.ts';
import { defineFacade } from '#grader/facade/facade.ts';
import { type Host, type Life, unknownCall } from '#grader/facade/life.ts';
import type { Environment, Message, Persistent, Timer } from '../api.d.ts';

const firstDayMs = 1_735_689_600_000;

export default defineFacade((launch) => {
  /** By node id, so that a restart frees the life that crashed. */
  const lives = new Map<number, Life>();

  class Node {
    id: unknown = undefined;
    currentTerm: unknown = undefined;
    votedFor: unknown = undefined;
    state: unknown = undefined;
    log: unknown = undefined;
    readonly #environment: Environment;
    #life: Life | undefined = undefined;

    constructor(environment: Environment) {
      this.#environment = environment;
    }

    static fieldsOf(this: void, node: object): OwnField[] | undefined {
      return #life in node ? node.#life?.fields() : undefined;
    }

    start(): void {
      const { id, peers, disk } = this.#environment;
      lives.get(id)?.end();
      const life = (this.#life = launch(hostOf(this, this.#environment)));
      lives.set(id, life);
      const saved = disk.load();
      life.turn([
        'boot',
        0,
        id,
        peers,
        saved && [saved.currentTerm, saved.votedFor, saved.log.map(({ term }) => term)],
      ]);
    }

    receive(from: number, message: Message): void {
      this.#life!.turn(receiving(this.#environment.now(), from, message));
    }
  }

  const hostOf = (node: Node, environment: Environment): Host => ({
    node: environment.id,
    now: environment.now,
    // Nodes' wall clocks differ, or a generator seeded with the time would give them all the same timeouts.
    epochMs: firstDayMs + Math.floor(Math.random() * dayMs),
    random: environment.random,
    setTimer: environment.setTimer as NonNullable<Host['setTimer']>,
    clearTimer: (timer) => environment.clearTimer(timer as Timer),
    hear(call) {
      if (call[0] === 'send') environment.send(call[1] as number, messageIn(call) as Message);
      else if (call[0] === 'save') environment.disk.save(diskOf(call[1]) as Persistent);
      else if (call[0] === 'done') {
        node.currentTerm = call[1];
        node.votedFor = call[2];
        node.state = call[3];
        node.id = call[4];
        node.log = call[5];
      } else throw unknownCall();
      return undefined;
    },
  });

  const exports = { Node };
  return { instantiate: () => exports, restart: () => lives.clear(), fieldsOf: Node.fieldsOf };
});

function receiving(now: number, from: number, message: Message): Frame {
  const { type, term } = message;
  switch (type) {
    case 'RequestVote':
      return ['receive', now, from, type, term, message.candidateId, message.lastLogIndex, message.lastLogTerm];
    case 'RequestVoteReply':
      return ['receive', now, from, type, term, message.voteGranted];
    case 'AppendEntries':
      return ['receive', now, from, type, term, message.leaderId, []];
    case 'AppendEntriesReply':
      return ['receive', now, from, type, term, message.success];
  }
}

/** Anything that is not a message comes in place of the type. */
function messageIn(call: Frame): unknown {
  const type = call[2];
  const term = call[3];
  switch (type) {
    case 'RequestVote':
      return { type, term, candidateId: call[4], lastLogIndex: call[5], lastLogTerm: call[6] };
    case 'RequestVoteReply':
      return { type, term, voteGranted: call[4] };
    case 'AppendEntries':
      return { type, term, leaderId: call[4], entries: call[5] };
    case 'AppendEntriesReply':
      return { type, term, success: call[4] };
    default:
      return type;
  }
}

const diskOf = (disk: Value | undefined): unknown =>
  Array.isArray(disk) ? { currentTerm: disk[0] as Value, votedFor: disk[1] as Value, log: disk[2] as Value } : disk;
