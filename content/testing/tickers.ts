/** Right programs that tick or poll at any pace, made from the solutions: one for each kata and engine. */
import { languageOfFile } from '#contract/language/languages.ts';
import { applied, type Edit } from './mutants.ts';
import { engineOf, type Program, solutionsOf } from './solutions.ts';

export interface Ticker {
  kata: string;
  file: string;
  /** The shortest interval that the kata's prompt names, or 1 ms if it names none. */
  fastestMs: number;
  edits(ms: number): Edit[];
}

/** Nearly the ten minutes that a request may take. */
const patienceSeconds = 570;

const waitingOn = (kata: string): Ticker => ({
  kata,
  file: 'waits-and-stores.ts',
  fastestMs: 1,
  edits: (ms) => [
    ['now() + patienceMs', `now() + ${patienceSeconds * 1_000}`],
    ['sleep(pauseMs)', `sleep(${ms})`],
  ],
});

export const tickers: readonly Ticker[] = [
  { kata: 'raft-election', file: 'ticker.ts', fastestMs: 1, edits: (ms) => [['TICK_MS = 10', `TICK_MS = ${ms}`]] },
  { kata: 'raft-election', file: 'deadlines.py', fastestMs: 1, edits: (ms) => [['TICK_MS = 10', `TICK_MS = ${ms}`]] },
  {
    kata: 'raft-election',
    file: 'sleeping-ticker.go',
    fastestMs: 1,
    edits: (ms) => [['= 20 * time.Millisecond', `= ${ms * 1_000} * time.Microsecond`]],
  },
  { kata: 'election-on-etcd', file: 'ticker.ts', fastestMs: 25, edits: (ms) => [['TICK_MS = 100', `TICK_MS = ${ms}`]] },
  {
    kata: 'election-on-etcd',
    file: 'session-task.py',
    fastestMs: 25,
    edits: (ms) => [
      [
        'self.task = asyncio.create_task(self.run())',
        [
          'self.task = asyncio.create_task(self.run())',
          'while not self.task.done():',
          `    await asyncio.sleep(${ms / 1_000})`,
          '    if clock() >= self.deadline:',
          '        self.env.follow()',
        ],
      ],
    ],
  },
  {
    kata: 'election-on-etcd',
    file: 'session-context.go',
    fastestMs: 25,
    edits: (ms) => [
      ['s.campaign(ctx)', ['go s.ticker(ctx)', 's.campaign(ctx)']],
      [
        'func sleep(',
        [
          'func (s *session) ticker(ctx context.Context) {',
          `\tticks := time.NewTicker(${ms} * time.Millisecond)`,
          '\tdefer ticks.Stop()',
          '\tfor time.Now().Before(s.deadline) {',
          '\t\tselect {',
          '\t\tcase <-ticks.C:',
          '\t\tcase <-ctx.Done():',
          '\t\t\treturn',
          '\t\t}',
          '\t}',
          '\ts.env.Follow()',
          '}',
          '',
          'func sleep(',
        ],
      ],
    ],
  },
  {
    kata: 'election-on-zookeeper',
    file: 'polls-one-lock.js',
    fastestMs: 25,
    edits: (ms) => [
      [
        'await this.env.sleep(400 + 200 * this.env.random());',
        `for (const due = this.env.now() + 500; this.env.now() < due; ) await this.env.sleep(${ms});`,
      ],
    ],
  },
  {
    kata: 'election-on-zookeeper',
    file: 'async-listener.py',
    fastestMs: 25,
    edits: (ms) => [
      ['from contextlib', ['import asyncio', 'from contextlib']],
      [
        ['async def start(self) -> None:', '    self.zk = self.env.connect(self.on_state)'],
        [
          'async def start(self) -> None:',
          '    self.zk = self.env.connect(self.on_state)',
          '    while not self.stopped:',
          `        await asyncio.sleep(${ms / 1_000})`,
        ],
      ],
    ],
  },
  {
    kata: 'election-on-zookeeper',
    file: 'one-select.go',
    fastestMs: 25,
    edits: (ms) => [
      ['for ctx.Err() == nil {', ['go ticker(ctx)', 'for ctx.Err() == nil {']],
      [
        'func numberOf(',
        [
          'func ticker(ctx context.Context) {',
          '\tfor ctx.Err() == nil {',
          `\t\ttime.Sleep(${ms} * time.Millisecond)`,
          '\t}',
          '}',
          '',
          'func numberOf(',
        ],
      ],
    ],
  },
  {
    // It counts its polls, so the judge plays its long waits a second time, on a store that does not slow down.
    kata: 'idempotent-payments',
    file: 'waits-with-sleep.ts',
    fastestMs: 1,
    edits: (ms) => [
      ['look < 120', 'look < 12_000'],
      ['sleep(500)', `sleep(${ms})`],
    ],
  },
  {
    kata: 'idempotent-payments',
    file: 'waits-with-asyncio.py',
    fastestMs: 1,
    edits: (ms) => [
      ['PATIENCE_SECONDS = 100', `PATIENCE_SECONDS = ${patienceSeconds}`],
      ['sleep(pause)', `sleep(${ms / 1_000})`],
    ],
  },
  {
    kata: 'idempotent-payments',
    file: 'waits-on-a-ticker.go',
    fastestMs: 1,
    edits: (ms) => [
      // Its table of failure modes promises an answer within a minute.
      ['= 10 * time.Second', '= 45 * time.Second'],
      ['pollEvery = time.Second', `pollEvery = ${ms} * time.Millisecond`],
    ],
  },
  waitingOn('payments-on-redis'),
  waitingOn('payments-on-dynamodb'),
];

export function tickingEvery(ms: number, ticker: Ticker): Program {
  const solutions = solutionsOf(ticker.kata, engineOf(languageOfFile(ticker.file)));
  const solution = solutions.find(({ file }) => file === ticker.file)!;
  return { ...solution, source: applied(ticker.edits(ms), solution.source) };
}
