import { expect, it } from 'vitest';
import { OperatorError } from './failure.ts';
import { parseFlags, takeSwitches } from './flags.ts';

const flags = { json: 'switch', seed: 'text', kata: 'list' } as const;

it('flags may stand anywhere before a double dash, and an absent switch is off', () => {
  const args = '--kata a one --seed=7 --kata b -- --json'.split(' ');
  expect(parseFlags(args, { flags, allowPositionals: true })).toEqual({
    flags: { json: false, seed: '7', kata: ['a', 'b'] },
    positionals: ['one', '--json'],
  });
});

it.each([
  ['--fast', "Unknown option '--fast'."],
  ['--seed', "Option '--seed <value>' argument missing."],
  ['--seed --json', "Option '--seed' argument is ambiguous."],
  ['--json=no', "Option '--json' does not take an argument."],
  ['raft.ts', "Unexpected argument 'raft.ts'."],
])('a command refuses “%s” in one line', (line, problem) => {
  const refusal = new OperatorError(`${problem} Add --help to see the options.`);
  expect(() => parseFlags(line.split(' '), { flags })).toThrow(refusal);
});

it('taking switches leaves the other arguments as they were typed', () => {
  expect(takeSwitches(['-on-etcd', '--slow', '--fast'], ['full', 'slow'])).toEqual({
    switches: ['slow'],
    rest: ['-on-etcd', '--fast'],
  });
});
