/** Mistakes that crash a node in Go, through the real judge. */
import { expect, test } from 'vitest';
import { isFull, sample } from '../../../contract/testing/depth.ts';
import { judge } from '../../../grader/sandbox/testing/shared-judge.ts';
import { applied, type Edit } from '../../testing/mutants.ts';
import { solutionsOf } from '../../testing/solutions.ts';

const kata = 'raft-election';
const [timers, selects, sleeps] = ['after-func.go', 'select-loop.go', 'sleeping-ticker.go'];

function requestFor(of: string, edit: Edit) {
  const { source } = solutionsOf(kata, 'go').find(({ file }) => file === of)!;
  return { kata, language: 'go', source: applied([edit], source), seed: 1, schedules: 200 } as const;
}
const timeout = { timeout: 120_000 };

/** `blamed` is part of the line that the judge must name. */
const mistakes: [mistake: string, of: string, edit: Edit, error: RegExp, blamed: string][] = [
  ['writes to a nil map', timers, ['map[int]bool{}', 'nil'], /assignment to entry in nil map/, 'n.votes[voter] ='],
  ['stops a nil timer', timers, ['if n.timer != nil', 'if true'], /nil pointer/, 'n.timer.Stop()'],
  ['reads the end of an empty log', timers, ['len(n.Log) == 0', 'len(n.Log) < 0'], /index out of range/, 'n.Log[len'],
  ['locks its mutex twice', timers, ['n.adopt(m.GetTerm())', 'n.mu.Lock() // again'], /deadlock: Receive/, '// again'],
  ['forgets `go` before its loop', sleeps, ['go n.ticker()', 'n.ticker()'], /deadlock: Start/, 'time.Sleep(tick)'],
  ['sleeps with the lock held', sleeps, ['n.startElection()', 'time.Sleep(tick)'], /deadlock: Status/, 'n.mu.Lock()'],
  ['never makes its channels', selects, ['Node{inbox, status}', 'Node{}'], /deadlock: Status.*nil chan/, '<-n.status'],
  ['takes indexes for ids', timers, ['_, peer := range', 'peer := range'], /^Send was called with/, 'Send(peer'],
  ['sends nil', timers, ['Send(peer, m)', 'Send(peer, nil)'], /Send takes a RequestVote/, 'Send(peer'],
  [
    'sends a negative term',
    timers,
    ['AppendEntries{Term: n.CurrentTerm', 'AppendEntries{Term: -1'],
    /AppendEntries\.Term is -1/,
    'Send(peer',
  ],
];

test.each(sample(mistakes, ['forgets `go` before its loop'], ([mistake]) => mistake))(
  'a node that %s crashes on that line, in a verdict and in a run @go',
  timeout,
  async (_mistake, of, edit, error, blamed) => {
    const request = requestFor(of, edit);
    for (const result of [await judge.grade(request), await judge.run(request)]) {
      expect(result).toMatchObject({ kind: 'crashed', error: expect.stringMatching(error) });
      expect('line' in result && request.source.split('\n')[result.line! - 1]).toContain(blamed);
    }
  },
);

test.runIf(isFull)('a node that sleeps without a unit is told to check it @go', timeout, async () => {
  const report = await judge.run(requestFor(sleeps, ['time.Sleep(tick)', 'time.Sleep(10)']));
  expect(report).toMatchObject({ kind: 'crashed', error: expect.stringMatching(/too often.*nanoseconds/) });
});
