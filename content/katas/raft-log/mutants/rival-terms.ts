/** Mutants that rely on something which they learned before another leader's term. */
import { type Edit, mutants } from '#content/testing/mutants.ts';

/** Notes how far each peer has acknowledged, and forgets that only at a conflict in its own log. */
const remembering: Edit[] = [
  ['commitIndex = 0;', ['commitIndex = 0;', 'acknowledged = new Map<number, number>();']],
  ['this.log = [...', ['if (index <= this.log.length) this.acknowledged.clear();', 'this.log = [...']],
  ['const matched =', ['if (success) this.acknowledged.set(peer, index);', 'const matched =']],
];

export default mutants({
  'every-node-once-had-it': {
    of: 'figure-two.ts',
    killedBy: 'commit-own-term',
    bug: 'A leader commits an entry that every peer has acknowledged, though one did so in an earlier term.',
    edits: [
      ...remembering,
      [
        'const onMajority',
        [
          'const everywhere = this.environment.peers.map((peer) => this.acknowledged.get(peer) ?? 0);',
          'this.commitIndex = Math.max(this.commitIndex, Math.min(this.log.length, ...everywhere));',
          'const onMajority',
        ],
      ],
    ],
  },
  'deposed-leader-notes-replies': {
    of: 'one-at-a-time.js',
    killedBy: 'commit-needs-majority',
    bug: 'A leader forgets its matches as it steps down, but then notes a late reply and keeps that.',
    edits: [
      ['this.#match[peer] = 0', 'this.#match[peer] ??= 0'],
      ['this.state = state;', ["if (this.state === 'Leader') this.#match = {};", 'this.state = state;']],
      ["this.state !== 'Leader' || message.term", "this.state === 'Leader' && message.term"],
    ],
  },
  'stays-above-old-match': {
    of: 'figure-two.ts',
    killedBy: 'log-reaches-everyone',
    bug: 'A leader never backs up behind an entry that a peer has acknowledged, though a rival has since replaced it.',
    edits: [...remembering, ['matched + 1, refused', 'matched + 1, (this.acknowledged.get(peer) ?? 0) + 1, refused']],
  },
  'skips-what-once-matched': {
    of: 'figure-two.ts',
    killedBy: 'conflict-drops-tail',
    bug: 'A follower skips the entries that the same leader’s last request covered, even after voting for it again.',
    edits: [
      ['commitIndex = 0;', ['commitIndex = 0;', 'last = { from: -1, index: 0 };']],
      [
        'if (message.term > this',
        [
          'if (from !== this.last.from || message.term > this.currentTerm) this.last.index = 0;',
          'if (message.term > this',
        ],
      ],
      [
        'this.environment.send(from,',
        ['this.last = { from, index: success ? index : 0 };', 'this.environment.send(from,'],
      ],
      ['if (this.termAt(index) ===', 'if (index <= this.last.index || this.termAt(index) ==='],
    ],
  },
});
