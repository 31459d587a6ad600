import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { sample } from '#contract/testing/depth.ts';
import { billed, createJudge, supply } from '#grader/judge.ts';
import { defaultLimits } from '../limits.ts';
import { judge } from '../testing/shared-judge.ts';
import { createGoEngine, positionsIn } from './engine.ts';
import { rightNode, withRightNode } from './testing/right-node.ts';

const raft = { kata: 'raft-election', language: 'go', seed: 1 } as const;
const kata = suiteFiles().find(({ slug }) => slug === raft.kata)!;

test('a missing Go toolchain gives an internal error, and the log says how to add it', async () => {
  const logged: string[] = [];
  const katas = [{ ...kata, go: { ...kata.go!, name: 'unbuilt', driverFolder: import.meta.dirname } }];
  const own = createJudge({ children: 1, katas, log: (line) => logged.push(line) });
  expect(await own.grade({ ...raft, source: rightNode }).finally(() => own.close())).toMatchObject({
    kind: 'internal-error',
  });
  expect(logged.join()).toContain('add-language go');
});

describe('the Go engine @go', () => {
  test('one Go source builds to the same bytes, however its lines end', async () => {
    const engine = createGoEngine(defaultLimits, 2);
    const [plain, saved] = await Promise.all(
      [rightNode, `\uFEFF${rightNode.replaceAll('\n', '\r\n')}`].map(async (source) => {
        const admission = await engine.admit({ kata, language: 'go', source, exports: { Node: 'class' } });
        return admission.kind === 'admitted' && admission.program;
      }),
    );
    expect(plain).toMatchObject({ kind: 'compiled' });
    expect(JSON.stringify(saved) === JSON.stringify(plain)).toBe(true);
  });

  test('the compiler’s time counts as the judge’s, so an idle builder does not look starved', async () => {
    const noting = vi.spyOn(supply, 'note');
    onTestFinished(() => noting.mockRestore());
    const submitted = { kata, language: 'go', source: rightNode, exports: { Node: 'class' } } as const;
    const { cpuMs } = await billed(() => createGoEngine(defaultLimits, 1).admit(submitted));
    expect(noting.mock.calls.reduce((sum, [notedMs]) => sum + notedMs, 0)).toBeGreaterThan(cpuMs / 2);
  });

  test('a check of Go returns every type error, and gofmt’s text', async () => {
    const source = 'package solution\nimport "fmt"\nfunc f( ) int {\nreturn "é" }';
    expect(await judge.inspect({ ...raft, source })).toEqual({
      problems: [
        { line: 2, column: 8, message: '"fmt" imported and not used' },
        { line: 4, column: 8, message: 'cannot use "é" (untyped string constant) as int value in return statement' },
      ],
      formatted: 'package solution\n\nimport "fmt"\n\nfunc f() int {\n\treturn "é"\n}\n',
    });
  });

  test('a check of Go accepts a right source, and refuses one above the size limit', async () => {
    expect(await judge.inspect({ ...raft, source: rightNode })).toEqual({ problems: [], formatted: rightNode });
    expect(await judge.inspect({ ...raft, source: rightNode + ' '.repeat(65_536) })).toMatchObject({
      problems: [{ message: expect.stringContaining('the limit is 65,536') as unknown }],
    });
  });

  const mistakes = [
    ['an empty file', '', 'Your code is empty.'],
    ['a code fence', `\`\`\`go\n${rightNode}\`\`\`\n`, 'Markdown code fence'],
    ['no package clause', 'func Start() {\n}\n', 'Begin your file with “package solution”.'],
    ['bare carriage returns', rightNode.replaceAll('\n', '\r'), 'Save the file with LF or CRLF'],
    ['a comment that ends in a carriage return', '// Mine.\rpackage solution\n', 'Save the file with LF or CRLF'],
    ['Python', 'class Node:\n    pass\n', 'This looks like Python, but it was submitted as Go.'],
    ['curly quotation marks', 'package solution\nvar é = “x”\n', 'Replace curly quotation marks'],
    ['a special space', 'package solution\nvar\u00A0x = 1\n', 'This is a special space'],
  ] as const;
  test.each(mistakes)('a rejection of Go says what to do about %s', async (_, source, advice) => {
    expect(await judge.grade({ ...raft, source })).toMatchObject({
      kind: 'rejected',
      message: expect.stringContaining(advice) as unknown,
    });
  });

  test('each Go node has its own repeatable clock, random numbers and order of maps and selects', async () => {
    const source = withRightNode(`package solution
import ("dojo/raft"; "fmt"; "math/rand"; "time")
var born = time.Now().UnixNano()
func Start(env raft.Env) raft.Node {
	keys, chosen := "", ""
	table, closed := map[int]bool{}, make(chan int)
	close(closed)
	for key := range 20 { table[key] = true }
	for key := range table { keys += fmt.Sprint(key, ",") }
	for range 40 { select { case <-closed: chosen += "a"; case <-closed: chosen += "b" } }
	fmt.Print("own ", born, " ", rand.Int63(), " ", keys, " ", chosen)
	return honest(env)
}`);
    const first = await judge.run({ ...raft, source });
    const second = await judge.run({ ...raft, source });
    const rows = Array.from(first.console.matchAll(/own (.+)/g), ([, row]) => row!.split(' '));
    expect(rows.length).toBeGreaterThan(2);
    for (const column of [0, 1, 2, 3]) expect(new Set(rows.map((row) => row[column])).size).toBe(rows.length);
    expect(second.console).toBe(first.console);
  });

  const glances = `
var after, timer, ticker = time.After(time.Microsecond), time.NewTimer(time.Microsecond), time.Tick(time.Microsecond)
func fired(due <-chan time.Time) bool { select { case <-due: return true; default: return false } }
var glance = sync.OnceFunc(func() { println("fired", fired(after), fired(timer.C), fired(ticker), fired(time.After(1))) })`;
  test.each([
    [
      'raft-election',
      withRightNode(`package solution
import ("dojo/raft"; "sync"; "time")${glances}
type glancing struct{ raft.Node }
// A message may reach a node at the very moment of its restart, when no timer is due yet.
var born = time.Now()
func (g glancing) Receive(from int, m raft.Message) { if time.Since(born) > 0 { glance() }; g.Node.Receive(from, m) }
func Start(env raft.Env) raft.Node { return glancing{honest(env)} }`),
    ],
    [
      'idempotent-payments',
      `package solution
import ("dojo/payments"; "sync"; "time")${glances}
func HandlePayment(env payments.Env, _ payments.Request) payments.Response { env.Store.Get("key"); glance(); return payments.Response{Status: 503} }
const Schema = ""
var FailureModes []payments.FailureMode`,
    ],
  ])('an overdue timer that nobody waited for fires when %s reads its channel', async (slug, source) => {
    const { console } = await judge.run({ ...raft, kata: slug, source });
    expect(new Set(console.match(/fired .*/g))).toEqual(new Set(['fired true true true false']));
  });

  // An awaiting kata runs on the main thread, whose stack may end before Go's.
  const recursions = {
    'small frames': '',
    'large frames': 'var room [64]int; room[n&63] = n; defer fmt.Sprint(room[1]);',
  };
  test.each(sample(Object.keys(recursions), ['small frames']))(
    'a verdict blames an endless recursion with %s on its first function',
    async (name) => {
      const source = `package solution
import ("dojo/payments"; "fmt")
func ping(n int) { ${recursions[name as keyof typeof recursions]} pong(n + 1) }
func pong(n int) { ping(n + 1) }
func HandlePayment(env payments.Env, _ payments.Request) payments.Response { env.Store.Get("key"); ping(0); panic(fmt.Sprint()) }
const Schema = ""
var FailureModes []payments.FailureMode`;
      const verdict = await judge.grade({ kata: 'idempotent-payments', language: 'go', source, seed: 1, schedules: 1 });
      expect(verdict).toMatchObject({
        violations: expect.arrayContaining([
          expect.objectContaining({
            line: 3,
            message: expect.stringContaining('fatal error: stack overflow') as unknown,
          }),
        ]) as unknown,
      });
    },
  );
});

const names = ['Process', 'NewProcess', 'receive', 'Receive', 'Send', 'Send', 'NewVerify', 'Verify'];
const declared = names.map((text, index) => ({ kind: 'name', text, line: index + 1, column: 1 }));
const positions = positionsIn(names.join('\n'), declared);

test.each([
  ['Process', 'NewProcess', 2],
  ['receive', 'Receive', 4],
  ['verify', 'Verify', 8],
  ['send', 'Send', undefined],
  ['simulate', undefined, undefined],
  ['solution.(*node).receive', 'receive', 3],
  ['solution.Start.func1', undefined, 3],
])('the function %s resolves to the Go name %s and the first line %s', (given, name, start) => {
  expect([positions.nameOf(given, 3, 1), positions.startOf!(given, 3)]).toEqual([name, start]);
});
