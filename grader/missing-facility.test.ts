/** @slow Right programs that use something the sandbox lacks, in the real katas. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { languageOfFile } from '#contract/language/languages.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { absentGlobals } from './sandbox/absent-globals.ts';
import { allowedGlobals } from './sandbox/realm/harden.ts';
import { hastyJudge } from './sandbox/testing/hasty-judge.ts';
import { judge } from './sandbox/testing/shared-judge.ts';

/** Makes requests for a solution with `before` replaced. A comment, HERE, marks the line that a verdict must name. */
const editing = (kata: string, file: string, before: string | RegExp) => (after: string) => {
  const solution = readFileSync(new URL(`../content/katas/${kata}/solutions/${file}`, import.meta.url), 'utf8');
  const source = solution.replace(before, after);
  if (source === solution) throw new Error(`${file} has no ${before}`);
  return { kata, language: languageOfFile(file), source, seed: 1, schedules: 12 };
};
const lineIn = ({ source }: { source: string }): number =>
  source.split('\n').findIndex((line) => line.includes('HERE')) + 1;

function expectMissing(verdict: Verdict, request: { source: string }, words: string): void {
  expect(verdict).toMatchObject({ kind: 'crashed', error: expect.stringContaining(words), line: lineIn(request) });
  expect(JSON.stringify('rules' in verdict && verdict.rules)).not.toContain('"broken"');
}

/** Its caller catches every error. */
const inCampaign = editing('election-on-etcd', 'polling.js', 'async campaign() {');
const inStop = editing('election-on-etcd', 'polling.js', 'async stop() {');
const inStart = editing('election-on-etcd', 'polling.js', 'async start() {');
const inReceive = editing('raft-election', 'plain.js', 'receive(from, message) {');
const inHandler = (kata: string) => editing(kata, 'plain.js', /function handlePayment.*/);

test('the sandbox either has each of Node’s globals, or reports it as missing', () => {
  const input = 'console.log(Object.getOwnPropertyNames(globalThis).join(" "))';
  const printed = execFileSync(process.execPath, [
    '--import',
    `data:text/javascript,${input};process.exit()`,
    import.meta.filename,
  ]);
  const names = String(printed).trim().split(' ');
  expect(names).toContain('fetch');
  expect(names.filter((name) => allowedGlobals.has(name) === Object.hasOwn(absentGlobals, name))).toEqual([]);
});

test.each([
  ['setTimeout', 'that a catch-all hides', inCampaign('$& await new Promise((go) => setTimeout(go, 1)); // HERE')],
  ['crypto', 'read from globalThis', inCampaign('$& const { crypto } = globalThis; // HERE\ncrypto.randomUUID();')],
  ['AbortSignal.timeout', 'that a catch-all hides', inCampaign('$& AbortSignal.timeout(5); // HERE')],
  ['URLSearchParams', 'that escapes from stop()', inStop('$& new URLSearchParams(); // HERE')],
  ['fetch', 'after another’s fallback', inStart('$& try { process.env; } catch {}\nfetch(); // HERE')],
  ['eval', 'that makes a node deaf', inReceive('$& try { eval("1"); } catch { return; } // HERE')],
  [
    'performance',
    'that causes a later error',
    inReceive('$& let a; try { a = performance; } catch {} // HERE\na.now();'),
  ],
  [
    'process',
    'read while the module loads',
    editing('logical-clocks', 'half-odds.js', /^/)('globalThis.process.env; // HERE\n'),
  ],
  [
    'setInterval',
    'in a task of its own',
    inHandler('idempotent-payments')('$& (async () => globalThis.setInterval())(); // HERE'),
  ],
])('a verdict reports %s, %s, as missing and breaks no rule', async (name, _, request) => {
  expectMissing(await judge.grade(request), request, `${name} does not exist here. Instead, use `);
});

test.each(['idempotent-payments', 'payments-on-redis', 'payments-on-dynamodb'])(
  'the advice on crypto in %s warns of a random downstream key',
  async (kata) => {
    const request = inHandler(kata)(
      '$& try { crypto.randomUUID(); } catch { return { status: 500, body: {} }; } // HERE',
    );
    expectMissing(await judge.grade(request), request, 'a downstream key must be the same on every retry');
  },
);

test.each([
  ['waits for it', inCampaign('$& if (Date.now() - (this.born ??= Date.now()) < 100) return; // HERE')],
  [
    'mixes it with the kata’s clock',
    editing('election-on-etcd', 'polling.js', 'deadline - this.env.now();')('deadline - Date.now(); // HERE'),
  ],
  [
    'stores it',
    editing(
      'idempotent-payments',
      'polls-and-races.ts',
      'createdAt = environment.now()',
    )('createdAt = Date.now() /* HERE */'),
  ],
])('a verdict blames the frozen Date if the program %s', async (_, request) => {
  expectMissing(await judge.grade(request), request, 'Date is frozen here');
});

const withKey = (key: string) => ({
  ...editing('payments-on-redis', 'takes-over.ts', 'idempotencyKey: key')(`idempotencyKey: ${key} /* HERE */`),
  schedules: 300,
});

test.each([
  'Date.now()',
  'new Date().toISOString().slice(0, 10)',
  'new Date().getUTCMonth()',
  'new Date().getUTCFullYear()',
])('the frozen Date does not let %s pass in a downstream key', async (time) => {
  const request = withKey(`key + ${time}`);
  expectMissing(await judge.grade(request), request, 'keep the time out of a downstream key');
});

test('the frozen Date does not let the year in which a module loads pass in a downstream key', async () => {
  const base = withKey('key + year');
  const source = `const year = new Date().getUTCFullYear(); /* HERE */\n${base.source.replace('/* HERE */', '')}`;
  const request = { ...base, source };
  expectMissing(await judge.grade(request), request, 'keep the time out of a downstream key');
});

test('a right handler may log the date', async () => {
  expect(await judge.grade(withKey('(console.log(new Date()), key)'))).toMatchObject({ kind: 'passed' });
});

test('a wrong program that only logs the date hears of its own mistake', async () => {
  const verdict = await judge.grade(inReceive('$& console.log(new Date().toISOString()); return;'));
  expect(verdict.kind).toBe('failed');
});

const withHeader = <Request extends { source: string }>(header: string, request: Request): Request => ({
  ...request,
  source: `${header}\n${request.source}`,
});
const deaf = inReceive('$& return;');

test.each([
  ['tests for a global at load', withHeader('const debug = globalThis.process?.env?.DEBUG;', deaf)],
  ['catches a bare name at load', withHeader('try { process.env; } catch {}', deaf)],
  ['catches a property at load', withHeader('try { globalThis.process.env; } catch {}', deaf)],
  ['tests an alias', inReceive('$& const { crypto } = globalThis; if (crypto) crypto.randomUUID(); return;')],
  ['only asks for a type', inReceive('$& console.log(typeof AbortSignal.timeout); return;')],
  ['tests in a task of its own', inReceive('$& (async () => globalThis.process?.env)(); return;')],
  ['tests inside a catch-all', inCampaign('$& globalThis.process?.env; await this.env.sleep(60_000);')],
  ['tests before a typo', inStart('$& globalThis.process?.env;\nthis.nev.now();')],
  ['has a fallback', withKey('globalThis.crypto?.randomUUID?.() ?? String(Math.random())')],
])('a wrong program that %s hears of its own mistake', async (_, request) => {
  expect(await judge.grade(request)).toMatchObject({ kind: 'failed' });
});

test('a crash after a feature test keeps its own error and line', async () => {
  const request = inReceive('$& globalThis.process?.env;\nthis.nev.now(); // HERE');
  const crash = { kind: 'crashed', error: expect.stringMatching(/^TypeError/) as string, line: lineIn(request) };
  expect(await judge.grade(request)).toMatchObject(crash);
  expect(await judge.run(request)).toMatchObject(crash);
});

test.each(['setTimeout()', 'globalThis.setTimeout()', 'globalThis.crypto.randomUUID()', 'new globalThis.URL()'])(
  'a verdict says whether the program caught the error of %s',
  async (use) => {
    const probe = 'globalThis.process?.env;';
    const swallowed = inReceive(`$& try { ${probe}\n${use}; } catch { return; } // HERE`);
    expectMissing(await judge.grade(swallowed), swallowed, 'Your code caught this error');
    for (const place of [inReceive, inStart, inHandler('idempotent-payments')]) {
      const request = place(`$& ${probe}\n${use}; // HERE`);
      const verdict = await judge.grade(request);
      expectMissing(verdict, request, 'does not exist here');
      expect(verdict).toMatchObject({ error: expect.not.stringContaining('caught') as string });
    }
  },
);

test('a right program may test for a global, shadow it, never reach it or do without it', async () => {
  const request = inReceive(`$&
    if (typeof navigator !== 'undefined' || 'fetch' in globalThis || globalThis.crypto?.randomUUID()) process.exit();
    if (typeof AbortSignal.timeout === 'function') return;
    class Event {}
    try { performance.now(); } catch { console.log(new Event(), Date.now()); }`);
  expect(await judge.grade(request)).toMatchObject({ kind: 'passed' });
});

test('a verdict names what an endless loop keeps missing', async () => {
  const hasty = hastyJudge(300);
  onTestFinished(() => hasty.close());
  const request = inStart('$& for (;;) try { await new Promise((go) => setTimeout(go, 9)); } catch {} // HERE');
  expectMissing(await hasty.gradeEndless(request), request, 'setTimeout does not exist here');
});

test('a run names a missing global, whether or not the program catches the error', async () => {
  const message = expect.stringContaining('setTimeout does not exist here') as string;
  const caught = inCampaign('$& globalThis.setTimeout(); // HERE');
  expect(await judge.run(caught)).toMatchObject({ kind: 'ran', remarks: [{ message, line: lineIn(caught) }] });
  const uncaught = inReceive('$& globalThis.setTimeout(); // HERE');
  expect(await judge.run(uncaught)).toMatchObject({ kind: 'crashed', error: message, line: lineIn(uncaught) });
});

/** Runs the statement before a right handler, and `otherwise` if it raises. */
const inPython = (statement: string, otherwise = 'return Response(500, {})') =>
  editing(
    'idempotent-payments',
    'claim-or-refuse.py',
    /async def handle_payment.*/,
  )(`import asyncio, contextlib, datetime, sys
$&
    while True:
        try:
            ${statement}  # HERE
        except (AttributeError, ImportError, NameError):
            ${otherwise}
        return await pay(request, environment)
async def pay(request, environment):`);

test.each([
  ['async with asyncio.Semaphore(5): pass', 'has no Semaphore. Use asyncio.Lock'],
  ['from asyncio import Condition', 'has no Condition'],
  ['asyncio.create_task(asyncio.sleep(0)).get_stack()', 'have no get_stack'],
  ['contextlib.redirect_stdout(None)', 'here, so do without it'],
  ['datetime.datetime.now()', 'now() is not available'],
  ['sys.getsizeof(1)', 'has no getsizeof'],
  ['id(1)', 'id() is not available'],
  ['import uuid', 'stay the same after a retry'],
])('a verdict reports Python’s “%s” as missing, although the program catches the error', async (statement, words) => {
  const request = inPython(statement);
  const verdict = await judge.grade(request);
  expectMissing(verdict, request, words);
  expectMissing(verdict, request, 'Your code caught this error');
});

test('a right Python program may do without what is missing, and a run remarks on it', async () => {
  const request = inPython('asyncio.Semaphore', 'pass');
  expect(await judge.grade(request)).toMatchObject({ kind: 'passed' });
  const remarks = [{ message: expect.stringContaining('has no Semaphore') as string, line: lineIn(request) }];
  expect(await judge.run(request)).toMatchObject({ kind: 'ran', remarks });
});

const refusing = inPython('return Response(500, {})');
/** Drawing a number makes each life load the module again. */
const triesAtLoad = (statement: string) =>
  withHeader(
    `import random\nrandom.random()\ntry:\n    ${statement}\nexcept (ImportError, NameError):\n    pass`,
    refusing,
  );

test.each([
  ['hasattr', inPython('assert hasattr(asyncio, "Semaphore")')],
  ['getattr', inPython('assert getattr(contextlib, "redirect_stdout", None)')],
  ['an import at load', triesAtLoad('import uuid')],
  ['an import of a name at load', triesAtLoad('from asyncio import Semaphore')],
  ['a call at load', triesAtLoad('id(1)')],
])('a wrong Python program that asks what exists with %s hears of its own mistake', async (_, request) => {
  expect(await judge.grade(request)).toMatchObject({ kind: 'failed' });
});

test('a verdict names what an endless loop in Python keeps missing @full', async () => {
  const request = inPython('asyncio.Semaphore', 'continue');
  expectMissing(await judge.grade(request), request, 'has no Semaphore');
});
