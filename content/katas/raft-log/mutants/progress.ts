import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'never-backs-up': {
    of: 'figure-two.ts',
    killedBy: 'log-reaches-everyone',
    bug: 'A leader ignores refusals.',
    edits: [['Math.min(this.nextIndex.get(peer)!, index)', 'this.nextIndex.get(peer)!']],
  },
  'stuck-behind-match': {
    of: 'one-at-a-time.js',
    killedBy: 'log-reaches-everyone',
    bug: 'Late refusals push the next index behind the match, and only a new match would move it on.',
    edits: [
      [
        '// A late reply sets both back, which costs a tick but does no harm.',
        'if (message.index <= this.#match[from]) return;',
      ],
    ],
  },
  'waits-for-everyone': {
    of: 'figure-two.ts',
    killedBy: 'proposal-commits',
    bug: 'A leader commits only what every node has.',
    edits: [['Math.floor(stored.length / 2)', 'stored.length - 1']],
  },
  'lone-leader-never-commits': {
    of: 'pipeline.ts',
    killedBy: 'proposal-commits',
    bug: 'A leader tries to commit only on a reply.',
    edits: [['this.tryToCommit(this.log.length);', '']],
  },
  'looks-64-entries-ahead': {
    of: 'one-at-a-time.js',
    killedBy: 'proposal-commits',
    bug: 'A leader looks only so far past its commit index, and never reaches an entry of its own term.',
    edits: [['index <= this.log.length', 'index <= Math.min(this.log.length, this.commitIndex + 64)']],
  },
  'peers-as-bits': {
    of: 'one-at-a-time.js',
    killedBy: 'proposal-commits',
    bug: 'A leader counts copies in a mask of bits, in which large ids collide.',
    edits: [
      [
        '1 + peers.filter((peer) => this.#match[peer] >= index).length',
        'new Set([this.#env.id, ...peers.filter((peer) => this.#match[peer] >= index)].map((id) => 1 << id)).size',
      ],
    ],
  },
  'broadcasts-on-every-reply': {
    of: 'figure-two.ts',
    killedBy: 'no-flood',
    bug: 'Every reply makes the leader send to all its peers.',
    edits: [['if (success) this.commit();', ['if (success) this.commit();', 'this.tick();']]],
  },
  'broadcasts-on-a-duplicate': {
    of: 'figure-two.ts',
    killedBy: 'no-flood',
    bug: 'After a peer has sent more replies than it got requests, every reply makes the leader send to all its peers.',
    edits: [
      ['commitIndex = 0;', ['commitIndex = 0;', 'unanswered: Record<number, number> = {};', 'isAlarmed = false;']],
      [
        'this.environment.send(peer, {',
        ['this.unanswered[peer] = (this.unanswered[peer] ?? 0) + 1;', 'this.environment.send(peer, {'],
      ],
      [
        'if (success) this.commit();',
        [
          'if (success) this.commit();',
          'this.isAlarmed ||= --this.unanswered[peer] < 0;',
          'if (this.isAlarmed) this.tick();',
        ],
      ],
    ],
  },
  'gives-up-on-a-flapping-peer': {
    of: 'one-at-a-time.js',
    killedBy: 'log-reaches-everyone',
    bug: 'A peer that has fallen silent ten times gets only empty requests, however often it has recovered.',
    edits: [
      ['#match = {};', ['#match = {};', '#unanswered = {};', '#outages = {};']],
      [
        'const prevLogIndex =',
        [
          'if (this.#unanswered[peer]++ === 1) this.#outages[peer] = (this.#outages[peer] ?? 0) + 1;',
          'const prevLogIndex =',
        ],
      ],
      ['entries: this.log', 'entries: this.#outages[peer] >= 10 ? [] : this.log'],
      ['if (message.success) {', ['this.#unanswered[from] = 0;', 'if (message.success) {']],
    ],
  },
});
