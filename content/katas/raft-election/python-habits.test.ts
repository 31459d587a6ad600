// @slow
/** Python as learners write it, through the real judge: unusual but right programs, and mistakes that crash. */
import { expect, test } from 'vitest';
import { applied, type Edit } from '#content/testing/mutants.ts';
import { solutionsOf } from '#content/testing/solutions.ts';
import { sample } from '#contract/testing/depth.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';

const kata = 'raft-election';

const { source: solution } = solutionsOf(kata, 'python').find(({ file }) => file === 'figure-two.py')!;
const requestFor = (edits: readonly Edit[]) =>
  ({ kata, language: 'python', source: applied(edits, solution), seed: 1, schedules: 200 }) as const;
const above = (...lines: string[]): Edit => ['class Node:', [...lines, 'class Node:']];
const timeout = { timeout: 120_000 };

const habits: [habit: string, edits: Edit[]][] = [
  [
    'uses subclasses, an IntEnum and tuples in its messages',
    [
      above(
        'from enum import IntEnum',
        'class Ms(IntEnum):',
        '    BEAT = 50',
        'class Beat(AppendEntries):',
        '    pass',
      ),
      ['AppendEntries(self.current_term, self.id, [])', 'Beat(self.current_term, self.id, ())'],
      ['set_timer(50,', 'set_timer(Ms.BEAT,'],
      ['self.voted_for, self.log))', 'self.voted_for, tuple(self.log)))'],
    ],
  ],
  [
    'keeps its votes in its module',
    [above('VOTES = set()'), ['self.votes = {self.id}', ['VOTES.clear()', 'VOTES.add(self.id)', 'self.votes = VOTES']]],
  ],
  [
    'has slots',
    [
      [
        'class Node:',
        [
          'class Node:',
          '    __slots__ = "environment id current_term voted_for state log votes election_timer heartbeat_timer".split()',
        ],
      ],
    ],
  ],
  [
    'draws from the random module, and prints',
    [
      above('from random import randint'),
      ['delay = 150 + 150 * self.environment.random()', ['delay = randint(150, 300)', 'print(f"{self.id}: {delay=}")']],
    ],
  ],
  [
    'sets its timers with partial, and clears None',
    [
      above('from functools import partial'),
      ['delay, self.start_election)', 'delay, partial(Node.start_election, self))'],
      ['if self.election_timer is not None:', 'if True:'],
    ],
  ],
];

test.each(sample(habits, ['uses subclasses, an IntEnum and tuples in its messages'], ([habit]) => habit))(
  'a node passes if it %s',
  timeout,
  async (_habit, edits) => {
    expect(await judge.grade(requestFor(edits))).toMatchObject({ kind: 'passed' });
  },
);

const mistakes: [mistake: string, edit: Edit, error: RegExp][] = [
  ['appends to a set', ['self.votes.add(sender)', 'self.votes.append(sender)'], /AttributeError.*append/],
  ['calls its callback', ['delay, self.start_election)', 'delay, self.save())'], /None/],
  ['sends a dict', ['AppendEntries(self.current_term, self.id, [])', '{"type": "AppendEntries"}'], /dict/],
  [
    'swaps a reply’s fields',
    ['RequestVoteReply(self.current_term, vote_granted)', 'RequestVoteReply(vote_granted, self.current_term)'],
    /term is (True|False), not/,
  ],
  [
    'saves a class of its own',
    ['save(Persistent(self.current_term, self.voted_for, self.log))', 'save(type("Persistent", (), {})())'],
    /your own class/,
  ],
  ['reads the end of an empty log', ['self.log[-1].term if self.log else 0', 'self.log[-1].term'], /IndexError/],
];

test.each(sample(mistakes, ['appends to a set'], ([mistake]) => mistake))(
  'a node that %s crashes on that line, in a verdict and in a run',
  timeout,
  async (_mistake, edit, error) => {
    const request = requestFor([edit]);
    const line = request.source.split('\n').findIndex((text) => text.includes(edit[1] as string)) + 1;
    for (const result of [await judge.grade(request), await judge.run(request)])
      expect(result).toMatchObject({ kind: 'crashed', error: expect.stringMatching(error), line });
  },
);

test('a run blames a flood of events on the line that set the timer @full', timeout, async () => {
  const request = requestFor([['set_timer(delay, self.start_election)', 'set_timer(0, self.start)']]);
  const line = request.source.split('\n').findIndex((text) => text.includes('set_timer(0,')) + 1;
  expect(await judge.run(request)).toMatchObject({ kind: 'crashed', error: expect.stringMatching(/too often/), line });
});
