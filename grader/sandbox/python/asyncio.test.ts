// @slow
/** The judge's asyncio behind the guard, beside CPython's own, in a plain interpreter that takes seconds to start. */
import { globSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { loadPyodide } from 'pyodide';
import { describe, expect, test } from 'vitest';

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const python = await loadPyodide({ env: { PYTHONHASHSEED: '0' } });
for (const file of globSync(here('{runtime,guard,library,testing}/*.py')))
  python.FS.writeFile(basename(file), readFileSync(file));

/** The file has definitions for all programs, and then each program under a line `# title`. */
const [prelude, ...sections] = readFileSync(here('testing/asyncio-programs.txt'), 'utf8').split(/^# /m) as [
  string,
  ...string[],
];
const onCpython = python.runPython('from real_asyncio import on_cpython; on_cpython') as (source: string) => string;
const programs = sections.map((section) => {
  const source = `${prelude}# ${section}`;
  return { title: section.split('\n')[0]!, source, expected: onCpython(source) };
});

// The harness seals the interpreter, which then imports no more files.
python.runPython('import async_life; from asyncio_harness import load, play');
const load = python.globals.get('load') as (source: string) => void;

interface Played {
  log: string;
  /** Such as "set 25" and "clear". */
  calls: string[];
  endedMs: number;
  failure: [text: string, line: number | null] | null;
  remarks: [text: string, line: number | null][];
  wasLentBefore: boolean;
}
const play = ({ strict = false, watched = false } = {}): Played =>
  JSON.parse((python.globals.get('play') as (...flags: boolean[]) => string)(strict, watched)) as Played;

/** Loads a `main` with these lines, and returns the number of the line that says HERE. */
function loadMain(...lines: string[]): number {
  const source = `${prelude}async def main():\n    ${lines.join('\n    ')}`;
  load(source);
  return source.split('\n').findIndex((line) => line.includes('HERE')) + 1;
}

test.each(programs)('the judge’s asyncio agrees with CPython’s on $title', ({ source, expected }) => {
  load(source);
  expect(expected).not.toMatch(/^$|NameError|AttributeError/);
  expect(play()).toMatchObject({ log: expected, failure: null });
});

describe('timers', () => {
  test.each([
    ['await sleep(1.1); await sleep(0.0005)', ['set 1100', 'set 0.5']],
    ['await sleep(0.1); await asyncio.wait_for(sleep(0.1), 0.2)', ['set 100', 'set 200', 'set 100', 'clear']],
    ['await sleep(1e-17)', ['set 0.001']],
    ['task = begin("a", float("inf")); await sleep(0); task.cancel()', ['set 1000000000000', 'clear']],
    ['await asyncio.wait([begin("a", 1)], timeout=5)', ['set 5000', 'set 1000', 'clear']],
    ['for _ in range(200): await sleep(0)', []],
    ['for _ in range(203): await sleep(0)', ['set 0', 'set 0', 'set 0']],
    ['for turn in range(400): await sleep(turn == 199)', ['set 1000']],
  ])('asyncio sets and clears the right timers for “%s”', (line, calls) => {
    loadMain(line);
    expect(play()).toMatchObject({ calls, failure: null });
  });
});

describe('forgotten tasks', () => {
  const boom = 'async def boom(): raise KeyError("lost")  # HERE';
  const text = "KeyError: 'lost'; no one awaited its task";

  test.each<[string, string[], number]>([
    ['no one holds', ['create_task(boom())'], 0],
    ['has left its set', ['held = {create_task(boom())}', 'for t in held: t.add_done_callback(held.discard)'], 0],
    ['only garbage holds', ['cycle = [create_task(boom())]', 'cycle.append(cycle)', 'del cycle', 'await sleep(60)'], 0],
    ['is in a forgotten gather', ['asyncio.gather(boom(), sleep(0))'], 0],
    ['has lost its shield', ['asyncio.shield(boom()).cancel()', 'await sleep(60)'], 0],
    ['ended a wait as its last', ['await asyncio.wait([create_task(boom())], return_when=asyncio.FIRST_EXCEPTION)'], 0],
    ['a variable holds', ['task = create_task(boom())', 'await sleep(60)', 'await task'], 10_000],
    ['wait only returned', ['done, _ = await asyncio.wait([create_task(boom())])', 'await sleep(60)'], 10_000],
  ])('an error in a task that %s ends a strict life, and is a remark in another', (_, lines, endedMs) => {
    const line = loadMain(boom, ...lines);
    const strict = play({ strict: true });
    expect(strict).toMatchObject({ failure: [`${text}\n  line ${line}, in boom`, line], endedMs });
    expect(play({ strict: true, watched: true })).toMatchObject({ calls: strict.calls, failure: strict.failure });
    const lenient = play({ watched: true });
    expect(lenient.calls).not.toContain('set 10000');
    if (!lines.includes('await task')) expect(lenient).toMatchObject({ failure: null, remarks: [[`${text}.`, line]] });
  });

  test.each([
    'await sleep(9); await tell("late", task)',
    'await sleep(1); attempt(task.result)',
    'await sleep(1); task.exception()',
    'await sleep(1); task.cancel()',
    'task.add_done_callback(lambda done: done.exception())',
    'await asyncio.gather(task, boom(), return_exceptions=True)',
    'await tell("both", asyncio.gather(task, work("later", 1, True)))',
    'await tell("limited", asyncio.wait_for(task, 1))',
    'await tell("shielded", asyncio.shield(task))',
    'await asyncio.wait([task, create_task(sleep(1))], return_when=asyncio.FIRST_EXCEPTION)',
    'task.cancel(); asyncio.Future().set_exception(KeyError())',
    'task.cancel(); asyncio.gather(sleep(1)).cancel()',
    'outer = create_task(tell("outer", task)); task.add_done_callback(lambda _: outer.cancel())',
  ])('a program has forgotten no error after “%s”', (line) => {
    loadMain(boom, 'task = create_task(boom())', line, 'await sleep(60)');
    for (const strict of [true, false])
      expect(play({ strict, watched: true })).toMatchObject({ failure: null, remarks: [] });
  });

  test('a life sets a timer only for an error that outlasts its event, and clears it when the error is retrieved', () => {
    loadMain(boom, 'await tell("now", create_task(boom()))', 't = create_task(boom()); await sleep(1); t.exception()');
    expect(play({ strict: true }).calls).toEqual(['set 1000', 'set 10000', 'clear']);
  });

  test('an error that passes through none of the program’s functions has the line that started its task', () => {
    const line = loadMain('create_task(asyncio.wait_for(asyncio.Event().wait(), 1))  # HERE');
    expect(play({ strict: true }).failure).toEqual(['TimeoutError; no one awaited its task', line]);
  });

  test('a TaskGroup’s failure names the inner error and its line', () => {
    const line = loadMain(boom, 'async with asyncio.TaskGroup() as group: group.create_task(boom())');
    const frames = `  line ${line}, in boom\n  line ${line + 1}, in main`;
    expect(play({ strict: true }).failure).toEqual([`KeyError: 'lost' (inside an ExceptionGroup)\n${frames}`, line]);
  });
});

describe('walls', () => {
  test('a module’s Event, Lock and Queue are as new in the next life that borrows the module', () => {
    load(`${prelude}
event, unset, lock, queue, empty = asyncio.Event(), asyncio.Event(), asyncio.Lock(), asyncio.Queue(1), asyncio.Queue()
async def main():
    log(event.is_set(), lock.locked(), queue.qsize(), await queue.join())
    event.set(); unset.set(); unset.clear(); empty.put_nowait(1)
    log(await lock.acquire(), await queue.put(1), await empty.get())
    for name, waiting in enumerate((unset.wait(), lock.acquire(), queue.put(2), queue.join(), empty.get())):
        create_task(tell(name, waiting))`);
    const first = play();
    expect(first).toMatchObject({ log: '0.000 False False 0 None\n0.000 True None 1', failure: null });
    expect(play()).toEqual({ ...first, wasLentBefore: true });
  });

  test.each(['Future()', 'Future(1)', 'get_event_loop()', 'timeout(1)', 'gather()', 'Handle(print, ())'])(
    'a module cannot leave asyncio.%s in the life that loads it',
    (call) => {
      load(`import asyncio\nasyncio.${call}`);
      expect(() => play()).toThrow('no running event loop');
    },
  );

  test('a subclass that copies a task’s private attributes finds neither the loop nor the life', () => {
    loadMain(
      'class Spy(asyncio.Task): ...',
      'task = Spy(work("a", 1, True)); await sleep(2)',
      'import copy',
      'Spy.__new__ = lambda cls: type("Twin", (), {"__setstate__": lambda _, state: log(*map(type, state[1].values()))})()',
      'copy.copy(task)',
    );
    const { log } = play({ watched: true });
    expect(log).toContain("<class 'coroutine'>");
    expect(log).not.toMatch(/Loop|Lenient|Unretrieved|Held|deque/);
  });

  test.each(['Future()._callbacks', 'current_task()._coroutine', 'Event()._waiting_line', 'get_running_loop().ready'])(
    'a program cannot read asyncio.%s',
    (path) => {
      loadMain(`asyncio.${path}`);
      expect(play().failure?.[0]).toMatch(/^AttributeError: .*(is not available here|event loop has no ready)/);
    },
  );
});

test.each([
  ['asyncio.Semaphore(1)', 'asyncio has no Semaphore. Use asyncio.Lock'],
  ['asyncio.open_connection', 'asyncio has no open_connection. Use its tasks'],
  ['asyncio.get_running_loop().run_in_executor', 'event loop has no run_in_executor. It has only call_at'],
  ['asyncio.Queue().shutdown()', 'queues have no shutdown'],
])('the error for %s says that it is missing', (use, words) => {
  loadMain(use);
  expect(play().failure?.[0]).toContain(words);
});
