// @slow
/** `logging`, `datetime` and `sys` through the whole judge. A plain CPython says what they must print. */
import { readFileSync } from 'node:fs';
import { loadPyodide } from 'pyodide';
import { expect, test } from 'vitest';
import { judge } from '../testing/shared-judge.ts';

const solutions = {
  'logical-clocks': 'counters.py',
  'raft-election': 'figure-two.py',
  'idempotent-payments': 'claim-or-refuse.py',
};
type Kata = keyof typeof solutions;

/** A right solution, between the given lines. */
function requestFor(kata: Kata, above: string, below = '') {
  const solution = readFileSync(`content/katas/${kata}/solutions/${solutions[kata]}`, 'utf8');
  return { kata, language: 'python', source: `${above}\n${solution}\n${below}`, seed: 1, schedules: 8 } as const;
}

/** What the first node prints. */
async function printedBy(program: string): Promise<string> {
  const result = await judge.run(requestFor('raft-election', `${program}\nprint("THE END")`));
  expect(result).toMatchObject({ kind: 'ran' });
  return result.console.split('THE END')[0]!;
}

const printedByCPython = (await loadPyodide()).runPython(`
import contextlib, io, sys
def printed_by(program):
    sys.modules.pop("logging", None)
    with contextlib.redirect_stdout(io.StringIO()) as output, contextlib.redirect_stderr(output):
        exec(compile(program, "solution.py", "exec"), {"__name__": "solution"})
    return output.getvalue()
printed_by`) as (program: string) => string;

const programs = readFileSync(new URL('testing/library-programs.txt', import.meta.url), 'utf8')
  .split('\n\n')
  .map((program) => [/^# (.+)/.exec(program)![1]!, program] as const);

test.each(programs)('a run prints what CPython prints for %s', async (_, program) => {
  expect(await printedBy(program)).toBe(printedByCPython(program));
});

test('the local time zone is UTC on every machine', async () => {
  const program = `from datetime import date, datetime
moment = datetime.fromtimestamp(1_750_000_000)
print(moment.astimezone(), moment.astimezone().tzname(), moment.timestamp(), moment.strftime("%s"), date.fromtimestamp(0))`;
  expect(await printedBy(program)).toBe('2025-06-15 15:06:40+00:00 UTC 1750000000.0 1750000000 1970-01-01\n');
});

test('a log line with the wrong arguments prints an error, and the program goes on', async () => {
  const printed = await printedBy('import logging\nlogging.error("%d", "a")');
  expect(printed).toMatch(
    /^--- Logging error ---\nTypeError: %d format.*\nCall stack:\n {2}File "solution.py", line 2,/,
  );
});

const configured = `import logging
from datetime import timedelta
logging.basicConfig(level=logging.DEBUG, format="%(asctime)s %(relativeCreated)d %(name)s %(message)s")
logger = logging.getLogger(__name__)
DAY = timedelta(hours=24)`;

test.each([
  ['logical-clocks', 'simulate'],
  ['raft-election', 'Node.receive'],
  ['idempotent-payments', 'handle_payment'],
] as const)('a solution of %s that logs passes, and a run shows its lines', async (kata, name) => {
  const logged = `unlogged = ${name}\n${name} = lambda *given: logger.debug("for %s", DAY) or unlogged(*given)`;
  const request = requestFor(kata, configured, logged);
  expect(await judge.grade(request)).toMatchObject({ kind: 'passed' });
  const { console } = await judge.run(request);
  expect(console).toMatch(/20\d\d-\d\d-\d\d \d\d:\d\d:\d\d,\d{3} \d{1,5} solution for 1 day, 0:00:00/);
  expect((await judge.run(request)).console).toBe(console);
});

test('logging calls the learner’s code as often in a verdict as in a run', async () => {
  const request = requestFor(
    'raft-election',
    `${configured}
calls = []
class Noting(logging.Formatter):
    def __str__(self, *_): return calls.append(1) or "noted"
    format = filter = write = __str__
logger.info("%s", Noting())
for name in ("setFormatter", "addFilter", "setStream"):
    logging.basicConfig(force=True)
    getattr(logging.root.handlers[0], name)(Noting())
    logger.info("line")
logging.basicConfig(force=True, format="%(node)s")
logger.info("line", extra={"node": Noting()})
assert len(calls) == 5`,
  );
  expect(await judge.grade(request)).toMatchObject({ kind: 'passed' });
  expect(await judge.run(request)).toMatchObject({ kind: 'ran' });
});

test.each([
  ['datetime.datetime.now(datetime.UTC)', 'now()'],
  ['datetime.datetime.utcnow()', 'Time is virtual'],
  ['datetime.datetime.today()', 'Time is virtual'],
  ['datetime.date.today()', 'Time is virtual'],
  ['datetime.datetime.strptime("1", "%d")', 'fromisoformat'],
  ['logging.FileHandler("raft.log")', 'StreamHandler'],
  ['logging.basicConfig(filename="raft.log")', 'without a filename'],
  ['sys.argv', 'stdout'],
])('the verdict reports %s as missing, with its line and advice', async (use, advice) => {
  const verdict = await judge.grade(requestFor('raft-election', `import datetime, logging, sys\n${use}`));
  expect(verdict).toMatchObject({ kind: 'crashed', line: 2, error: expect.stringContaining(advice) });
});
