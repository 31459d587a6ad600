/** Tries Go's own walls. Each trial needs a build, so only `doctor` does it, and a starting worker does not. */
import type { RunRequest } from '#contract/judge/request.ts';
import type { RunReport } from '#contract/verdict/run-report.ts';
import { fileMib } from '../go/run-builder.ts';
import { defaultLimits } from '../limits.ts';
import { wall, type Wall } from './walls.ts';

const { lifeMib } = defaultLimits;

const node = (declarations: string, statements: string): string => `package solution
import "dojo/raft"
${declarations}
func Start(raft.Env) raft.Node { ${statements} }`;

const computes = node('', 'sum := 0; for i := range 100 { sum += i }; panic(sum)');
const pries = node('import _ "unsafe"', 'panic("it compiled")');
const directs = node('//go:noinline', 'panic("it compiled")');
const hoards = node('var hoard []byte', `hoard = make([]byte, ${lifeMib}<<20); panic("it fitted")`);
const swells = node(`var Table = [...]byte{${fileMib} << 20: 1}`, 'panic("it was written")');

export async function tryGo(run: (request: RunRequest) => Promise<RunReport>): Promise<Wall[]> {
  const ran = (source: string) => run({ kata: 'raft-election', language: 'go', source, seed: 1 });
  const computed = await ran(computes);
  const runs = computed.kind === 'crashed' && computed.error === 'panic: 4950';
  const running = wall('Go runs', !runs, {
    holds: 'A small Go program compiles behind the walls, and gives the right answer in the sandbox.',
    fails: `A small Go program gave no right answer, but ended as ${computed.kind}.`,
  });
  if (!runs) return [running];

  const refused = [await ran(pries), await ran(directs)].map(({ kind }) => kind === 'rejected');
  const hoarded = await ran(hoards);
  const swollen = await ran(swells);
  return [
    running,
    wall('Go’s imports', refused.includes(false), {
      holds: 'Go can use neither package unsafe nor a directive.',
      fails: 'The compiler accepted package unsafe or a directive.',
    }),
    wall('Go’s files', !(swollen.kind === 'rejected' && swollen.reason === 'too-large'), {
      holds: `Go’s compiler cannot write a file of more than ${fileMib} MiB.`,
      fails: `Go’s compiler was not stopped when it wrote more than ${fileMib} MiB.`,
    }),
    wall('Go’s memory', !(hoarded.kind === 'exhausted' && hoarded.resource === 'memory'), {
      holds: `A Go process cannot grow beyond ${lifeMib} MiB.`,
      fails: `A Go process was not stopped when it asked for more than ${lifeMib} MiB.`,
    }),
  ];
}
