/** Mutants that send before they save. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'candidacy-saved-after-asking': {
    of: 'class-with-fields.ts',
    killedBy: 'durable-before-send',
    bug: 'A candidate asks for votes first and saves its new term and its own vote afterwards, within the same event.',
    edits: [
      [['this.votes = new Set([this.id]);', 'this.save();'], 'this.votes = new Set([this.id]);'],
      ['() => this.startElection()', ['() => {', '  this.startElection();', '  this.save();', '}']],
    ],
  },
  'effects-send-before-save': {
    of: 'reducer.ts',
    killedBy: 'durable-before-send',
    bug: 'Effects are performed with messages first and the disk last.',
    edits: [
      [
        'this.perform(effect);',
        [
          "if (effect.kind !== 'save') this.perform(effect);",
          "for (const effect of effects) if (effect.kind === 'save') this.perform(effect);",
        ],
      ],
    ],
  },
  'grant-never-saved': {
    of: 'plain.js',
    killedBy: 'durable-before-send',
    bug: 'A vote for somebody else is kept in memory only.',
    edits: [[['this.#persist();', 'this.#waitForLeader();'], 'this.#waitForLeader();']],
  },
  'grant-sent-before-saved': {
    of: 'closures.ts',
    killedBy: 'durable-before-send',
    bug: 'The grant leaves first, and is saved right after, within the same event.',
    edits: [
      [
        'if (voteGranted) {',
        [
          "environment.send(from, { type: 'RequestVoteReply', term: persistent.currentTerm, voteGranted });",
          'if (voteGranted) {',
        ],
      ],
      ["environment.send(from, { type: 'RequestVoteReply', term: persistent.currentTerm, voteGranted });", ''],
    ],
  },
  'saved-only-when-the-term-changes': {
    of: 'epochs.ts',
    killedBy: 'durable-before-send',
    bug: 'To spare the disk, nothing is written while the term stays the same; a vote given later in a term is not.',
    edits: [
      [
        'this.saved = { ...this.saved, ...change };',
        [
          'const newTerm = change.currentTerm !== undefined && change.currentTerm !== this.saved.currentTerm;',
          'this.saved = { ...this.saved, ...change };',
        ],
      ],
      ['this.environment.disk.save(this.saved);', 'if (newTerm) this.environment.disk.save(this.saved);'],
    ],
  },
  'saves-are-batched': {
    of: 'handler-table.js',
    killedBy: 'durable-before-send',
    bug: 'Saving is put off to a timer of 0 ms, so that several changes need one write.',
    edits: [
      [
        'this.env.disk.save({ currentTerm: term, votedFor: vote, log: this.log });',
        [
          'this.env.setTimer(0, () => {',
          '  this.env.disk.save({ currentTerm: this.currentTerm, votedFor: this.votedFor, log: this.log });',
          '});',
        ],
      ],
    ],
  },
  'self-vote-not-saved': {
    of: 'ticker.ts',
    killedBy: 'durable-before-send',
    bug: 'The new term is saved before the candidate has voted for itself, so that its own vote is not on disk.',
    edits: [
      ['this.currentTerm += 1;', ['this.currentTerm += 1;', 'this.votedFor = null;', 'this.save();']],
      [['this.save();', 'this.postponeElection();'], 'this.postponeElection();'],
    ],
  },
  'term-of-a-heartbeat-not-saved': {
    of: 'class-with-fields.ts',
    killedBy: 'durable-before-send',
    bug: 'A higher term learnt from a heartbeat is adopted and answered with, but not saved.',
    edits: [
      ['this.adoptTerm(message.term);', "this.adoptTerm(message.term, message.type !== 'AppendEntries');"],
      ['term: number', 'term: number, durably: boolean'],
      [
        ['this.save();', 'if (deposed) {'],
        ['if (durably) this.save();', 'if (deposed) {'],
      ],
    ],
  },
  'terms-of-replies-not-saved': {
    of: 'epochs.ts',
    killedBy: 'durable-before-send',
    bug: 'A higher term learnt from a reply is adopted in memory, but not saved.',
    edits: [
      [
        'if (message.term > this.currentTerm) this.enter(message.term);',
        [
          "const isReply = message.type === 'RequestVoteReply' || message.type === 'AppendEntriesReply';",
          'if (message.term > this.currentTerm) this.enter(message.term, !isReply);',
        ],
      ],
      ['term: number', 'term: number, durably: boolean'],
      [
        'this.write({ currentTerm: term, votedFor: null });',
        [
          'if (durably) this.write({ currentTerm: term, votedFor: null });',
          'else this.saved = { ...this.saved, currentTerm: term, votedFor: null };',
        ],
      ],
    ],
  },
  'vote-never-written': {
    of: 'roles.ts',
    killedBy: 'durable-before-send',
    bug: 'What is written to the disk never holds a vote.',
    edits: [['votedFor: vote', 'votedFor: null']],
  },
  'has-no-disk': {
    of: 'class-with-fields.ts',
    killedBy: 'durable-before-send',
    bug: 'The node neither loads nor saves anything.',
    edits: [
      ['environment.disk.load()', 'null'],
      ['this.environment.disk.save({ currentTerm: this.currentTerm, votedFor: this.votedFor, log: this.log });', ''],
    ],
  },
});
