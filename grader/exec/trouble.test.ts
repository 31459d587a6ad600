// @slow
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { except } from '#contract/testing/depth.ts';
import { violationsOf } from '#contract/verdict/verdict.ts';
import { shellWord } from '#ops/commands/help/shell-word.cjs';
import { kataFile, wrapping } from './testing/commands.ts';
import { grade, isAlive, scratchFile, withChild } from './testing/grading.ts';

const kata = 'raft-election';

/** Shell programs start at once. This one answers `hello`, and reads the first `start`. */
const greets = 'read -r line; echo "$line"; read -r line';

/** Runs `body` for each of the kata's own events. `$held` stands for output that waits in a buffer. */
const serving = (body: string, onEnd = ':'): string => `while read -r line; do
  printf "$held"; held=
  case $line in
    '["hello"'*) echo "$line" ;;
    '["start"'*) echo '["done"]' ;;
    '["end"'*) ${onEnd} ;;
    *) ${body} ;;
  esac
done`;
const done = `echo '["done"]'`;

async function errorOf(command: string, options?: Parameters<typeof grade>[1]): Promise<string> {
  const { verdict } = await grade({ kata, command, schedules: 3 }, options);
  return verdict.kind === 'crashed' ? verdict.error : verdict.kind;
}

const troubles: [name: string, command: string, error: RegExp][] = [
  ['does not exist', './no-such-program', /could not start: the shell did not find the command/],
  ['is no program', '/dev/null', /could not start: the shell cannot execute/],
  ['does not compile', 'exit 1', /exited with code 1 before it had answered `\["hello".*Check that it compiles/],
  ['is killed', `${greets}; printf '["done"'; kill -s KILL $$`, /ended by SIGKILL.*"start".*last line was `\["done"`/],
  ['prints a banner', 'echo Welcome; cat', /with `Welcome`, which is not a JSON array.*standard error/],
  ['speaks another version', `echo '["hello",2,"raft-election"]'; cat`, /"hello",2.*speaks version 1/],
  ['solves another kata', `echo '["hello",1,"logical-clocks"]'; cat`, /"logical-clocks".*must be the same/],
  ['prints a debug line', serving(`printf 'term \\033[2J\\n'`), /answered `\["boot".* with `term ␛\[2J`, which is not/],
  ['sends an object', serving(`echo '["send",1,{"term":1}]'`), /no frame holds a JSON object/],
  ['misspells a call', serving(`echo '["set_timer",1,5]'`), /with `\["set_timer",1,5\]`, which is no call/],
  ['asks another kata’s question', serving(`echo '["draws"]'`), /with `\["draws"\]`, which is no call/],
  ['prints a huge line', `${greets}; yes | tr -d '\\n'`, /a line of over 1,000,000 characters: `y{160}…`/],
  ['calls without end', `${greets}; yes '["clearTimer",1]'`, /over 100,000 lines and no `done`/],
  [
    'is done twice',
    serving(`printf '["done"]\\n["done",1]\\n'`),
    /wrote `\["done",1\]` after it had finished `\["boot"/,
  ],
  [
    'calls after its flush',
    serving(`${done}; held='["clearTimer",9]\\n'`),
    /wrote `\["clearTimer",9\]` after it had finished `\["boot"/,
  ],
  ['answers `end`', serving(done, done), /wrote `\["done"\]` after it had finished `\["end"/],
  [
    'depends on its process id',
    serving(`echo "[\\"done\\",$$]"`),
    /not deterministic.*"boot".*once with `\["done",\d+\]` and once with `\["done",\d+\]`/,
  ],
  [
    'varies only at the end of a long line',
    serving(`echo "[\\"done\\",${'0,'.repeat(200)}$$]"`),
    /once with `…[0,]+([1-9]\d*)\]` and once with `…[0,]+(?!\1\])\d+\]`/,
  ],
  [
    'counts across its lives',
    serving(`echo "[\\"done\\",$((count += 1))]"`),
    /share state between lives.*but with `\["done",1\]` when it ran alone/,
  ],
  [
    'orders its calls by the lives before, as a hash table of objects does',
    serving(
      `count=$((count + 1)); printf '["clearTimer",%d]\\n' $((count % 7 + 1)) 1 2 3 4 5 6 7 | awk '!seen[$0]++'; ${done}`,
    ),
    /share state between lives, or to loop over a hash table of objects/,
  ],
];
const repetitive = [
  'is no program',
  'is killed',
  'does not compile',
  'solves another kata',
  'asks another kata’s question',
  'answers `end`',
  'is done twice',
  'prints a banner',
];

test.each(except(troubles, repetitive, ([name]) => name))(
  'the verdict explains a program that %s',
  async (_, command, error) => {
    expect(await errorOf(command)).toMatch(error);
  },
);

test('the verdict blames no sharing if two processes agree on an order by chance', async () => {
  // The judge's own process has one order, the next four have another, and later ones have the first again.
  const starts = shellWord(scratchFile('starts'));
  const order = `echo >>${starts}; case $(($(wc -l <${starts}))) in [2-5]) ids='1 2' ;; *) ids='2 1' ;; esac`;
  const error = await errorOf(`${order}; ${serving(`printf '["clearTimer",%d]\\n' $ids; ${done}`)}`);
  expect(error).toMatch(/^Your program is not deterministic.*Only the order differs/);
});

const rightClocks = wrapping('logical-clocks', kataFile('logical-clocks', 'solutions/draw-again.js'));
test.each([
  ['idempotent-payments', serving(done), 'answered `describe` without `described`'],
  [
    'logical-clocks',
    `${rightClocks} | while read -r line; do case $line in '["done",[['*) echo '["done",[]]' ;; *) echo "$line" ;; esac; done`,
    'answered `reread` with 0 of the',
  ],
])('the verdict names the answer that a program for %s left out', async (slug, command, words) => {
  const { verdict } = await grade({ kata: slug, command, schedules: 3 });
  expect(JSON.stringify(verdict)).toContain(words);
});

test('the learner sees the end of standard error if their program exits', async () => {
  const { verdict, stderr } = await grade({
    kata,
    command: `${greets}; yes noise | head -9999 >&2; echo boom >&2; exit 3`,
  });
  expect(verdict).toMatchObject({ kind: 'crashed', error: expect.stringMatching(/exited with code 3.*"start"/) });
  expect(stderr).toMatch(/noise\nboom\n$/);
});

const waits = 'cat >/dev/null';
const hangs: typeof troubles = [
  [
    'never flushes',
    `${greets}; ${waits}; ${done}`,
    /"start".* within 0.5 s. It wrote `\["done"\]` only when the judge closed its input/,
  ],
  ['ends no line', `${greets}; printf '["done"]'; ${waits}`, /wrote `\["done"\]` without a line break/],
  [
    'forgets `done`',
    `${greets}; echo '["clearTimer",1]'; ${waits}`,
    /last line was `\["clearTimer",1\]`. End each event/,
  ],
  ['says nothing', `${greets}; ${waits}`, /It wrote nothing. Flush/],
];

test.each(except(hangs, ['says nothing', 'forgets `done`'], ([name]) => name))(
  'the judge stops a program that %s, and says why',
  async (_, command, error) => {
    expect(await errorOf(command, { timeouts: { startMs: 60_000, eventMs: 500 } })).toMatch(error);
  },
);

test('`hello` has a time limit of its own', async () => {
  expect(await errorOf(waits, { timeouts: { startMs: 200, eventMs: 60_000 } })).toMatch(/"hello".* within 0.2 s/);
});

test('a program may write CRLF, a byte order mark, blank lines, spaces and 1.0', async () => {
  const odd = serving(`printf '\\r\\n [ "done", 1.0, null, "Follower" ] \\r\\n'`);
  const { verdict } = await grade({ kata, command: `printf '\\357\\273\\277'; ${odd}`, schedules: 1 });
  expect(violationsOf(verdict)).toMatchObject([
    { invariant: 'state-well-formed', message: expect.stringMatching(/id is missing, not \d+ as in `boot`/) },
  ]);
});

describe('a program’s processes', () => {
  test('no process remains after a verdict', async () => {
    const file = scratchFile('pid');
    await errorOf(`${withChild(file)}; exit 1`);
    await expect.poll(() => isAlive(readFileSync(file, 'utf8').trim()), { timeout: 60_000 }).toBe(false);
  });

  test('no process remains after a stop, even if the program ignores it', async () => {
    const file = scratchFile('pid');
    const stop = new AbortController();
    const graded = errorOf(`${withChild(file)}; wait`, { signal: stop.signal });
    await expect.poll(() => readFileSync(file, 'utf8'), { timeout: 60_000 }).toMatch(/\d\n/);
    const pid = readFileSync(file, 'utf8').trim();
    expect(isAlive(pid)).toBe(true);
    stop.abort();
    await expect(graded).rejects.toMatchObject({ name: 'AbortError' });
    await expect.poll(() => isAlive(pid), { timeout: 60_000 }).toBe(false);
  });
});
