// @slow
import { afterAll, expect, test } from 'vitest';
import { judgedFolder } from '#content/kata-files/judged-folder.ts';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { imageFilesOf } from '#grader/sandbox/python/image/images.ts';
import { judgeWith } from '#grader/sandbox/testing/shared-judge.ts';
import { contractOf, starterOf } from '../contracts/index.ts';
import { awkward, awkwardPython, awkwardSuite } from '../testing/awkward.ts';

const kata = judgedFolder(awkward, awkwardSuite);
const judge = judgeWith({ katas: [kata], forAuthor: true });
afterAll(() => judge.close());

const grade = (source: string) => judge.grade({ kata: 'json', language: 'python', source, seed: 1, schedules: 5 });

test('all katas in folders share one image', () => {
  const katas = [kata, ...suiteFiles().filter(({ folder }) => folder)];
  expect(new Set(katas.map(({ python }) => imageFilesOf(python!).image)).size).toBe(1);
});

test('every type of value gets through a kata whose names are keywords, and whose slug is a library’s', async () => {
  expect(await grade(awkwardPython)).toMatchObject({ kind: 'passed' });
});

test('its contract is valid Python, and its starter runs', async () => {
  const source = `${contractOf(awkward, 'python')}\n${starterOf(awkward, 'python')}`;
  expect(await grade(source)).toMatchObject({ kind: 'failed', violations: [{ invariant: 'echoed' }] });
});

/** Each statement runs in the constructor, and must raise an error with these words. */
const mistakes = [
  ['send(0, {"clock": {3: 1}})', 'must be a str, not an int. Convert it with str'],
  ['send(0, [{(1, 2): 1}])', 'must be a str, not a tuple'],
  ['send(0, {None: 1})', 'must be a str, not None'],
  ['send(0, {"seen": {1}})', 'cannot hold a set. Convert it with sorted'],
  ['send(0, dataclasses.make_dataclass("Ack", [])())', 'an Ack. Convert it with dataclasses.asdict'],
  ['send(0, {}.keys())', 'Convert it with list'],
  ['send(0, [float("inf")])', 'only finite numbers'],
  ['environment.new("a")', 'Environment.new() missing 3 required positional arguments'],
  ['environment.reply(1, None)', "no attribute 'reply'"],
  // The kata's own names are added after the guard has sealed the interpreter.
  ['Environment.new.shared = 1', 'all nodes share it'],
  ['vars(Environment.new)', 'not available here'],
  ['Environment.new = None', 'immutable type'],
  ['json_kata.shared = 1', 'all nodes share it'],
] as const;

test('what is not JSON, and what nodes would share, is refused with advice', async () => {
  const source = `import dataclasses, json_kata
from json_kata import Environment

class Node:
    def __init__(self, environment):
        send = environment.send
${mistakes.map(([code]) => `        try: ${code}\n        except Exception as error: print(error)\n        else: print()`).join('\n')}
`;
  const report = await judge.run({ kata: 'json', language: 'python', source, seed: 1 });
  const printed = report.console.split('\n').slice(0, mistakes.length);
  expect(printed).toEqual(mistakes.map(([, words]) => expect.stringContaining(words)));
  expect(report).toMatchObject({ kind: 'crashed', error: expect.stringContaining('Node has no from_() method') });
});
