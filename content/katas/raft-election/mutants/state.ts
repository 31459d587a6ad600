/** Mutants that report a malformed state. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'log-not-saved': {
    of: 'closures.ts',
    killedBy: 'state-well-formed',
    bug: 'Term and vote are saved without the log, which is gone after a restart.',
    edits: [['disk.save(persistent);', 'disk.save({ ...persistent, log: [] });']],
  },
  'new-leader-appends-an-entry': {
    of: 'epochs.ts',
    killedBy: 'state-well-formed',
    bug: 'A new leader appends an empty entry of its term to its log.',
    edits: [
      [
        "this.state = 'Leader';",
        ["this.state = 'Leader';", 'this.write({ log: [...this.log, { term: this.currentTerm }] });'],
      ],
    ],
  },
  'role-in-lower-case': {
    of: 'plain.js',
    killedBy: 'state-well-formed',
    bug: 'The role of a candidate is spelt in lower case.',
    edits: [
      ["this.state === 'Candidate'", "this.state === 'candidate'"],
      ["this.state = 'Candidate';", "this.state = 'candidate';"],
    ],
  },
  'log-follows-in-a-second-save': {
    of: 'class-with-fields.ts',
    killedBy: 'state-well-formed',
    bug: 'Term and vote are saved without the log first, and then with it.',
    edits: [
      [
        'private save(): void {',
        [
          'private save(): void {',
          '  this.environment.disk.save({ currentTerm: this.currentTerm, votedFor: this.votedFor, log: [] });',
        ],
      ],
    ],
  },
});
