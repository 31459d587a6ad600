/** A folder's suite is as hostile as a submission, and its failures are never the learner's. */
import { afterAll, expect, test } from 'vitest';
import { described, echoing } from '#content/families/folder/suite/testing/toy.ts';
import { judgedFolder } from '#content/kata-files/judged-folder.ts';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { kataScriptOf } from './kata-script.ts';
import { sharedParser } from './sandbox/javascript/parser.ts';
import { judgeWith } from './sandbox/testing/shared-judge.ts';

/** `rule` is on line 5, and `request` on line 3. */
const suite = (rule: string, request = "({ operation: 'get' })", head = ''): string =>
  `import { defineSuite, linearizable, say } from 'quorum-dojo/kit'; ${head}
export default defineSuite({
  request: () => ${request},
  always: { fine(history) {
    ${rule}
  } },
});`;

/** No order of 14 appends explains the offset -1, but the search gives up before it knows. */
const hardSearch = `linearizable({ initial: [], step: (log, { n }) => [[...log, n], log.length] })({
  requests: Array.from({ length: 14 }, (_, n) => ({ n, order: n, ...(n === 0 && { reply: { order: 99, value: -1 } }) })),
});`.replaceAll('\n', '');

const broken: Record<string, [source: string, message: string | RegExp, line?: number]> = {
  throws: [suite('return history.nothing.length;'), /^The rule `fine` failed\. TypeError: Cannot read/, 5],
  'does not parse': [suite('return (;'), 'Unexpected ";".', 5],
  'imports a module': [
    suite('return readFileSync;', undefined, "import { readFileSync } from 'node:fs';"),
    /may import only/,
    1,
  ],
  'returns true': [suite('return true;'), /It returned true\. Return say/],
  'asks for no operation': [suite('', "({ operation: 'drop' })"), /must be one of: get, put\.$/],
  'imports a file @slow': [suite('return kata;', undefined, "import kata from './kata.json';"), /may import only/, 1],
  'returns a promise @slow': [suite('return Promise.resolve();'), /It returned an object/],
  'cites no event @slow': [suite('return say`${{ ...history.events[0], order: 1e6 }}`;'), /no event of its history/],
  'forges its answer @slow': [
    suite('const s = say`a`; s.parts[0] = { kind: "passed" }; return s;'),
    /no event of its history/,
  ],
  'passes a wrong argument @slow': [
    suite('', "({ operation: 'put', value: '1' })"),
    /`value` must be an integer, not "1"/,
  ],
  'lacks a rule @slow': [suite('').replace('fine(', 'other('), 'The suite has the rule "other". Add it to kata.json.'],
  'exports nothing @slow': ['export const a = 1;', /default export must be defineSuite/],
  'has a model without replies @slow': [
    suite('return linearizable({ initial: 0, step: () => [0] })(history);'),
    /neither undefined/,
    5,
  ],
  'sets a timer @slow': [suite('setTimeout(() => {}, 1);'), /setTimeout is not defined/, 5],
  'compiles text @slow': [suite('return history.constructor.constructor("return 1")();'), /cannot be evaluated/, 5],
  'recurses @slow': [suite('const down = (): never => down(); down();'), /Maximum call stack/, 5],
  'loops @slow': [suite('for (;;);'), 'The rule `fine` did not finish within 1 s.', 5],
  'hoards memory @slow': [suite('for (const all = []; ; ) all.push(new Array(1e6).fill(1));'), /memory|did not finish/],
  'takes all memory at once @full': [
    suite('return new Array(3e7).fill(0.5).concat(new Array(3e7).fill(0.5));'),
    /memory|did not finish/,
  ],
  'backtracks for ever @full': [suite('/(a+)+$/.test(`${"a".repeat(99)}b`);'), /did not finish|too much time/, 5],
  'searches for ever @full': [suite(`for (;;) ${hardSearch}`), /did not finish|too much time/],
  'searches hard in every call @full': [suite(`for (let n = 0; n < 60; n++) ${hardSearch}`), /too slow/],
  'is slow throughout @full': [suite('let n = 0; for (let i = 0; i < 3e7; i++) n += i % 7; return n < 0;'), /too slow/],
};
const sound = suite(
  'Math.random(); Date.now(); console.log("secret"); return ++calls > 1 && "It remembers.";',
  undefined,
  'let calls = 0;',
);

const searching = suite(`for (let n = 0; n < 5; n++) ${hardSearch}`);

const slugOf = (name: string): string => name.replace(/ @\w+/, '').replaceAll(' ', '-');
const katas = Object.entries({ ...broken, sound: [sound] as const, searching: [searching] as const }).map(
  ([name, [source]]) => judgedFolder(described({ slug: slugOf(name) }), source),
);
const judge = judgeWith({ katas, forAuthor: true });
afterAll(() => judge.close());

const request = (kata: string, source = echoing) => ({ kata, language: 'javascript', source, schedules: 300 }) as const;

for (const [name, [, message, line]] of Object.entries(broken))
  test(`the kata is at fault if its suite ${name}`, async () => {
    const verdict = await judge.grade(request(slugOf(name)));
    expect(verdict).toMatchObject({ kind: 'internal-error' });
    expect(verdict.kind === 'internal-error' && verdict.kataError).toMatchObject({
      message: typeof message === 'string' ? message : expect.stringMatching(message),
      ...(line !== undefined && { line }),
    });
  });

test('a learner is not told how the suite failed, but the log is @slow', async () => {
  const logged: string[] = [];
  const ofSite = judgeWith({ katas, log: (line) => void logged.push(line) });
  const results = [await ofSite.grade(request('throws')), await ofSite.run(request('throws'))];
  await ofSite.close();
  for (const result of results) {
    expect(result).toMatchObject({ kind: 'internal-error', kataError: { message: /not at fault/ } });
    expect(JSON.stringify(result)).not.toMatch(/"line"|TypeError/);
  }
  expect(logged).toEqual(results.map(() => expect.stringContaining('throws: suite.ts:5: The rule `fine` failed.')));
});

test('a suite keeps nothing between executions, and shares nothing with the submission', async () => {
  expect(await judge.run(request('sound'))).toMatchObject({ kind: 'ran', summary: { outcome: 'fine' }, console: '' });
  expect(await judge.grade({ ...request('sound'), schedules: 20 })).toMatchObject({ kind: 'passed' });
});

test('the kit’s search for a linearization is not charged to the suite @slow', async () => {
  expect(await judge.grade(request('searching'))).toMatchObject({ kind: 'passed' });
});

test('a submission that throws something like a kata’s error has crashed @slow', async () => {
  const source = echoing.replace('get(request) {', '$& throw { kind: "kata-error", site: { error: "ours" } };');
  expect(await judge.grade(request('sound', source))).toMatchObject({ kind: 'crashed' });
});

test('a submission that hoards memory has exhausted it @full', async () => {
  const source = echoing.replace('get(request) {', '$& for (this.all = []; ; ) this.all.push(new Array(1e5).fill(1));');
  expect(await judge.grade(request('sound', source))).toMatchObject({ kind: 'exhausted', resource: 'memory' });
});

test('an endless loop in the submission is the submission’s @full', async () => {
  const verdict = await judge.grade(request('sound', echoing.replace('get(request) {', '$& for (;;);')));
  expect(verdict).toMatchObject({ kind: 'exhausted', resource: 'time', endless: { name: 'get', line: 4 } });
});

// A fresh isolate would evaluate the whole library, and every verdict in Python or Go gets one.
test.each(suiteFiles())('the judge’s script for $slug does not contain zod @slow', async (kata) => {
  const { script } = await kataScriptOf(kata, sharedParser);
  expect(JSON.stringify(script).includes('ZodError')).toBe(false);
});
