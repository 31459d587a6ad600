import { expect, test } from 'vitest';
import { defaultLimits } from '../limits.ts';
import { objectionsTo } from './objections.ts';
import type { BuilderAnswer } from './run-builder.ts';

type Stop = NonNullable<BuilderAnswer['stopped']>;

const objections = (step: Stop['step'], output: string, source = 'package solution\n\n\n') =>
  objectionsTo(
    {
      offences: [],
      unparsed: null,
      declared: [],
      formatted: '',
      cpuMs: 0,
      module: Buffer.alloc(0),
      stopped: { step, exhausted: '', output },
    },
    { source, contract: 'dojo/raft', exports: [{ name: 'Start', declaration: 'func Start()' }], limits: defaultLimits },
  );

test.each<[string, Stop['step'], string]>([
  ['a damaged archive', 'compile', 'solution.go:3:8: could not import fmt (open fmt.a: no such file or directory)\n'],
  [
    'a damaged driver',
    'bind',
    'main.go:1:30: could not import dojo/drivers/raft (EOF)\nmain.go:3:1: undefined: driver',
  ],
  ['a bug in the compiler', 'compile', 'solution.go:2:1: internal compiler error: bad type\n'],
  ['a full disk', 'compile', 'compile: writing output: write solution.a: no space left on device\n'],
  ['a compiler that says nothing', 'compile', ''],
  ['any other failure of the linker', 'link', 'link: cannot open file runtime.a\n'],
])('%s counts as the judge’s failure, not the learner’s', (_, step, output) => {
  expect(() => objections(step, output)).toThrow(`Go’s ${step} step failed`);
});

test('a compiler error keeps its further lines, and names no file', () => {
  const output =
    'solution.go:3:1: x redeclared\n\tsolution.go:2:5: other declaration of x\nsolution.go:3:1: too many errors\n';
  expect(objections('compile', output)).toEqual([
    { reason: 'syntax', message: 'x redeclared; line 2: other declaration of x', line: 3, column: 1 },
  ]);
});

test('a compile error has the editor’s column, and a line inside the source', () => {
  const output = 'solution.go:1:11: here\nsolution.go:9:99: beyond\n';
  expect(objections('compile', output, '"é€😀x"')).toMatchObject([
    { line: 1, column: 6 },
    { line: 1, column: 8 },
  ]);
});
