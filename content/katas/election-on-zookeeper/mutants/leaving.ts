/** Mutants that stop badly, or leave something behind. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'closes-then-follows': {
    of: 'look-again.ts',
    killedBy: 'follows-before-it-lets-go',
    bug: 'It steps down only when close has been answered.',
    edits: [
      [
        [
          'this.environment.follow();',
          '// If this fails, the session expires by itself.',
          'await this.zk.close().catch(() => {});',
        ],
        ['await this.zk.close().catch(() => {});', 'this.environment.follow();'],
      ],
    ],
  },
  'leads-after-stop': {
    of: 'look-again.ts',
    killedBy: 'stops',
    bug: 'An answer that arrives during stop still makes it leader.',
    edits: [['if (this.stopped) return;', '']],
  },
  'stop-keeps-the-session': {
    of: 'look-again.ts',
    killedBy: 'stops',
    bug: 'It steps down on stop, but keeps its session and its znode.',
    edits: [['await this.zk.close().catch(() => {});', '']],
  },
  'stop-waits-for-its-turn': {
    of: 'session-per-try.ts',
    killedBy: 'stops',
    bug: 'Its stop waits for a loop that nothing wakes.',
    edits: [['this.giveUp();', '']],
  },
  'deletes-but-never-closes': {
    of: 'owners.ts',
    killedBy: 'no-litter',
    bug: 'It deletes its znode on stop, and leaves its session open.',
    edits: [['await this.zk.close().catch(() => {});', '']],
  },
  'orphan-after-lost-create': {
    of: 'callbacks.js',
    killedBy: 'no-litter',
    bug: 'It creates another znode when the answer to a create is lost.',
    edits: [['this.#search();', 'this.#join();']],
  },
  'joins-at-every-connected': {
    of: 'callbacks.js',
    killedBy: 'no-litter',
    bug: 'It joins the queue again after each reconnection.',
    edits: [["if (state === 'CONNECTED') this.#resume();", "if (state === 'CONNECTED') this.#join();"]],
  },
  'old-session-left-open': {
    of: 'session-per-try.ts',
    killedBy: 'no-litter',
    bug: 'It closes its session only on stop, so an abandoned client reconnects.',
    edits: [['await zk.close()', 'if (this.stopped) await zk.close()']],
  },
  'back-off-survives-stop': {
    of: 'callbacks.js',
    killedBy: 'stops',
    bug: 'After an expiry it waits and connects again, even if it has stopped meanwhile.',
    edits: [["'EXPIRED') this.start();", "'EXPIRED') this.#env.setTimer(50, () => this.start());"]],
  },
  'herd-with-two-znodes-each': {
    of: 'look-again.ts',
    killedBy: 'no-litter',
    bug: 'All watch the first in line, which `no-herd` overlooks because each node’s two znodes go together.',
    edits: [
      ['if (place < 0) {', 'if (queue.filter((name) => name.startsWith(prefix)).length < 2) {'],
      ['queue[place - 1]', 'queue[0]'],
    ],
  },
  'leads-on-after-stop': {
    of: 'look-again.ts',
    killedBy: 'stops',
    bug: 'Its stop neither steps down nor lets go, which excuses the others from leading.',
    edits: [['this.stopped = true;', ['this.stopped = true;', 'return;']]],
  },
});
