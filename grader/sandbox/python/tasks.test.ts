import { readFileSync } from 'node:fs';
import { loadPyodide } from 'pyodide';
import { expect, test } from 'vitest';

const python = await loadPyodide();
for (const file of ['tasks.py', 'small_asyncio.py'])
  python.FS.writeFile(file, readFileSync(new URL(`runtime/${file}`, import.meta.url)));
python.runPython(`
import small_asyncio, tasks

def play(body):
    log, timers, now = [], [], 0
    def sleep(milliseconds):
        timers.append((now + milliseconds, tasks.Future(loop)))
        return timers[-1][1]
    loop = tasks.Loop(sleep)
    names = {"asyncio": small_asyncio, "log": log.append}
    exec(body, names)
    main = tasks.start(loop, names.pop("main")())
    loop.run()
    while timers:
        timers.sort(key=lambda timer: timer[0])
        now, timer = timers.pop(0)
        timer._settle(None)
        loop.run()
    if main.done():
        log.append(repr(main.exception() or main.result()))
    return "; ".join(log)
`);

const work = `
async def work(name, seconds, fails=False):
    try:
        await asyncio.sleep(seconds)
        log(name)
        if fails: raise ValueError(name)
        return name
    finally:
        log(name + " ends")
async def main():
    `;
const play = (lines: string[]): unknown =>
  (python.globals.get('play') as (body: string) => unknown)(work + lines.join('\n    '));

test.each([
  ['return await asyncio.gather(work("a", 0.2), work("b", 0.1))', "b; b ends; a; a ends; ['a', 'b']"],
  ['return await asyncio.gather(work("a", 0.1, True), return_exceptions=True)', "a; a ends; [ValueError('a')]"],
  ['await asyncio.gather(work("a", 0.1, True), work("b", 0.2))', "a; a ends; b; b ends; ValueError('a')"],
  ['return await asyncio.wait_for(work("a", 0.1), 0.2)', "a; a ends; 'a'"],
  ['await asyncio.wait_for(work("a", 0.2), 0.1)', 'a ends; TimeoutError()'],
  ['await asyncio.wait_for(asyncio.shield(work("a", 0.2)), 0.1)', 'a; a ends; TimeoutError()'],
  ['asyncio.create_task(work("a", 0.1, True)); log("first")', 'first; a; a ends; None'],
  ['t = asyncio.create_task(work("a", 0.1)); t.cancel(); await asyncio.sleep(0.2); return t.cancelled()', 'True'],
  [
    't = asyncio.create_task(work("a", 0.1)); t.cancel("no")\n    try: await t\n    except BaseException as e: return e',
    "CancelledError('no')",
  ],
])('asyncio behaves as CPython’s does: %s', (line, logged) => {
  expect(play([line])).toBe(logged);
});

test('the error for a name that asyncio lacks says what to use', () => {
  expect(play(['asyncio.timeout(1)'])).toBe(
    "AttributeError('The judge’s asyncio has no timeout. Use asyncio.wait_for')",
  );
});
