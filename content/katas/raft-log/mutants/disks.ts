import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'replies-then-saves': {
    of: 'one-at-a-time.js',
    killedBy: 'saved-before-acknowledging',
    bug: 'A follower saves its new entries after its reply.',
    edits: [
      [['slice(firstNew));', 'this.#save();'], 'slice(firstNew));'],
      ['reply(true, matched);', ['reply(true, matched);', 'this.#save();']],
    ],
  },
  'term-unsaved': {
    of: 'one-at-a-time.js',
    killedBy: 'term-saved',
    bug: 'A new term reaches the disk only with the next entry.',
    edits: [[['this.currentTerm = term;', 'this.#save();'], 'this.currentTerm = term;']],
  },
  'saves-cut-log-first': {
    of: 'pipeline.ts',
    killedBy: 'every-save-safe',
    bug: 'A follower saves its log without the entries that a request repeats, and then with them.',
    edits: [
      [
        'if (success && isNews) this.store(',
        [
          'if (success && isNews) this.store(term, this.log.slice(0, prevLogIndex));',
          'if (success && isNews) this.store(',
        ],
      ],
    ],
  },
  'log-not-loaded': {
    of: 'figure-two.ts',
    killedBy: 'starts-from-disk',
    bug: 'A restarted node has an empty log.',
    edits: [['saved?.log ?? []', '[]']],
  },
});
