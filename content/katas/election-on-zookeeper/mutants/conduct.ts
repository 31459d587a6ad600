/** Mutants that mistreat ZooKeeper, their rivals or their own process. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'persistent-child': {
    of: 'look-again.ts',
    killedBy: 'only-ephemeral-children',
    bug: 'Its znode is persistent.',
    edits: [["'EPHEMERAL_SEQUENTIAL'", "'PERSISTENT_SEQUENTIAL'"]],
  },
  'ephemeral-parent': {
    of: 'look-again.ts',
    killedBy: 'only-ephemeral-children',
    bug: 'It creates the election’s znode as ephemeral.',
    edits: [["'PERSISTENT'", "'EPHEMERAL'"]],
  },
  'watches-the-leader': {
    of: 'look-again.ts',
    killedBy: 'no-herd',
    bug: 'Every candidate watches the first in line.',
    edits: [['queue[place - 1]', 'queue[0]']],
  },
  'watches-the-children': {
    of: 'look-again.ts',
    killedBy: 'no-herd',
    bug: 'Every candidate watches the whole list.',
    edits: [
      ['this.zk.exists(ahead, () => this.campaign())', 'this.zk.getChildren(election, this.again)'],
      ['private stopped = false;', ['private stopped = false;', 'private again = () => this.campaign();']],
      ['if (stat === null)', 'if (!stat.includes(queue[place - 1]))'],
    ],
  },
  'deletes-any-other-session': {
    of: 'owners.ts',
    killedBy: 'only-its-own',
    bug: 'It takes every znode of another session for its former self’s.',
    edits: [['child?.data === id', 'child']],
  },
  'tidies-the-election-away': {
    of: 'owners.ts',
    killedBy: 'only-its-own',
    bug: 'It deletes the election’s znode on stop, if that is empty.',
    edits: [
      [
        'await this.zk.close().catch(() => {});',
        ['await this.zk.delete(this.environment.election).catch(() => {});', 'await this.zk.close().catch(() => {});'],
      ],
    ],
  },
  'campaign-not-caught': {
    of: 'look-again.ts',
    killedBy: 'handles-errors',
    bug: 'Nobody handles a failed look at the queue.',
    edits: [['this.look().catch(() => {});', 'this.look();']],
  },
  'close-not-caught': {
    of: 'look-again.ts',
    killedBy: 'handles-errors',
    bug: 'Its stop rejects if close fails.',
    edits: [['await this.zk.close().catch(() => {});', 'await this.zk.close();']],
  },
  'retries-without-a-pause': {
    of: 'look-again.ts',
    killedBy: 'sensible-pace',
    bug: 'It retries a failed call at once.',
    edits: [['this.look().catch(() => {});', 'this.look().catch(() => this.stopped || this.campaign());']],
  },
  'polls-too-fast': {
    of: 'polls-one-lock.js',
    killedBy: 'sensible-pace',
    bug: 'It polls five times a second.',
    edits: [['400 + 200 * this.env.random()', '180']],
  },
  'deletes-a-low-number': {
    of: 'look-again.ts',
    killedBy: 'only-its-own',
    bug: 'It takes a znode whose number is twenty below its own for abandoned, and deletes it.',
    edits: [
      [
        'const stat = await',
        ['if (numberOf(queue[place]) - numberOf(ahead) >= 20) await this.zk.delete(ahead);', 'const stat = await'],
      ],
    ],
  },
  'deletes-an-old-znode': {
    of: 'session-per-try.ts',
    killedBy: 'only-its-own',
    bug: 'It deletes the znode ahead if that is a thousand transactions older than its own.',
    edits: [
      [
        'if (await zk.exists(ahead[ahead.length - 1], gone.fire)) await gone.done;',
        [
          'const other = await zk.exists(ahead[ahead.length - 1], gone.fire);',
          'if (other && stat.czxid - other.czxid > 1000) await zk.delete(ahead[ahead.length - 1]);',
          'if (other) await gone.done;',
        ],
      ],
    ],
  },
});
