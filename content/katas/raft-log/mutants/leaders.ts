import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'backs-up-below-zero': {
    of: 'one-at-a-time.js',
    killedBy: 'index-stays-in-log',
    bug: 'Every refusal lowers the next index, so late ones push it below zero.',
    edits: [['else if (this.#next[from] > 1)', 'else']],
  },
  'trusts-refused-index': {
    of: 'figure-two.ts',
    killedBy: 'index-stays-in-log',
    bug: 'A refusal of an earlier term’s request moves the next index beyond the log.',
    edits: [['Math.min(this.nextIndex.get(peer)!, index)', 'index']],
  },
  'sends-whole-tail': {
    of: 'figure-two.ts',
    killedBy: 'request-matches-log',
    bug: 'A request carries all the remaining entries.',
    edits: [['next - 1, next + 1', 'next - 1']],
  },
  'quotes-own-term': {
    of: 'figure-two.ts',
    killedBy: 'request-matches-log',
    bug: 'A request gives the leader’s term as that of the previous entry.',
    edits: [['this.termAt(next - 1)', 'next > 1 ? this.currentTerm : 0']],
  },
  'skips-current-peers': {
    of: 'figure-two.ts',
    killedBy: 'tick-reaches-every-peer',
    bug: 'A tick leaves out the peers that have the whole log.',
    edits: [
      ['this.environment.send(peer, {', ['if (next > this.log.length) continue;', 'this.environment.send(peer, {']],
    ],
  },
  'adds-empty-entry': {
    of: 'figure-two.ts',
    killedBy: 'leader-only-appends',
    bug: 'A new leader adds an entry of its own.',
    edits: [["this.state = 'Leader';", ["this.state = 'Leader';", "this.log.push({ term, command: '' });"]]],
  },
  'refuses-proposals-while-behind': {
    of: 'figure-two.ts',
    killedBy: 'leader-only-appends',
    bug: 'A leader drops a proposal while an earlier term’s entry is uncommitted, so there is no new entry to wait for.',
    edits: [['this.log.push(', ['if (this.log[this.commitIndex]?.term < this.currentTerm) return;', 'this.log.push(']]],
  },
  'retries-as-a-follower': {
    of: 'figure-two.ts',
    killedBy: 'request-matches-log',
    bug: 'A leader sends again after the very refusal that has deposed it.',
    edits: [
      [
        "if (this.state !== 'Leader' ||",
        ["if (this.state !== 'Leader' && !success) this.tick();", "if (this.state !== 'Leader' ||"],
      ],
    ],
  },
});
