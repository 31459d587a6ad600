// @slow
/**
 * The guard in a plain interpreter, which takes seconds to start. The hostile programs try the guard again through the
 * whole judge.
 */
import { globSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { loadPyodide } from 'pyodide';
import { describe, expect, test } from 'vitest';
import { bespokeKatas } from '#content/catalogue.ts';
import { givenContract } from '#content/testing/given-code.ts';

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const python = await loadPyodide({ env: { PYTHONHASHSEED: '0' } });
for (const file of [...globSync(here('{runtime,guard,library}/*.py')), ...globSync(here('testing/guard_*.py'))])
  python.FS.writeFile(basename(file), readFileSync(file));
// The harness seals the interpreter, which then imports no more files.
python.runPython('from guard_harness import guarded_names_in_logging, is_lent_again, run, writable_shared_objects');

/** The `repr` of the program's `result`, or its error. Several programs run as nodes, and the last one answers. */
const run = (...nodes: string[]): string => (python.globals.get('run') as (...nodes: string[]) => string)(...nodes);
/** The sections of a file, each under a line `# title => what it gives`. A line `# next node` begins another node. */
const cases = (file: string): (readonly [title: string, expected: string, nodes: string[]])[] =>
  [...readFileSync(here(`testing/${file}`), 'utf8').matchAll(/^# (.+?) => (.+)\n([^]*?)(?=^# .+ => |$(?![^]))/gm)].map(
    ([, title, expected, program]) => [title!, expected!, program!.split('# next node\n')] as const,
  );

describe('right programs', () => {
  test.each(cases('right-programs.txt'))('the guard lets a right program use %s', (_, expected, nodes) =>
    expect(run(...nodes)).toBe(expected),
  );
});

describe('attacks', () => {
  test.each(cases('attacks.txt'))('the guard stops %s', (_, expected, nodes) =>
    expect(run(...nodes)).toContain(expected),
  );
});

test('no permitted attribute leads from a module or a built-in to something that a node could change', () => {
  expect(python.runPython('writable_shared_objects()')).toBe('');
});

test('logging names no attribute that another class keeps private', () => {
  expect(python.runPython('guarded_names_in_logging()')).toBe('');
});

test.each(bespokeKatas)('the contract of $slug lists the modules that a learner may import', ({ slug }) => {
  const listed = /The only other modules are ([^.]+)\./.exec(givenContract(slug, 'python'))![1]!.split(/,\s|\sand\s/);
  const standard = python.runPython('import guard_imports; " ".join(guard_imports.STANDARD)') as string;
  const named = standard.split(' ').filter((name) => !/[_.]/.test(name));
  expect(listed).toEqual([...named, 'logging', 'random', 'sys'].sort());
});

describe('lending a module again, which saves most of a verdict’s time', () => {
  const isLentAgain = python.globals.get('is_lent_again') as (source: string) => boolean;

  test('a module with loggers, durations and dates serves another life', () => {
    const source = `import logging
from datetime import datetime, timedelta, timezone
DAY, START = timedelta(1), datetime(2025, 1, 1, tzinfo=timezone(timedelta(hours=1)))
logging.basicConfig(level=logging.INFO, format="%(asctime)s %(message)s")
logging.getLogger("raft.main").info("loaded")
def live():
    logging.getLogger("raft").addHandler(logging.StreamHandler())
    logging.getLogger("raft.node.1").setLevel(logging.DEBUG)
    logging.getLogger("raft.node.1").exception("up")`;
    expect(isLentAgain(source)).toBe(true);
  });

  test.each([
    ['a default', 'def f(seen=[1]): seen[0] = 2', 'f()', true],
    ['a key', 'known = {(1,): 0}', 'known[2,] = known.pop((1,))', false],
    ['a function’s name', 'def f(): ...', 'f.__name__ = "g"', false],
    ['a member of a set', 'known = {1}', 'known.pop(); known.add(2)', false],
  ])('after a life has changed %s, its module serves another only if that was undone', (_, top, change, isUndone) => {
    expect(isLentAgain(`${top}\ndef live(): ${change}`)).toBe(isUndone);
  });

  test.each([
    ['its life’s time', 'import logging\nborn = logging.makeLogRecord({}).created'],
    ['a bytearray that calls itself a tuple', 'raw = type("tuple", (bytearray,), {})(1)'],
    ['a time zone of its own', 'from datetime import *\nclass Zone(tzinfo): ...\nnoon = time(12, tzinfo=Zone())'],
  ])('a module that holds %s serves no other life', (_, source) => {
    expect(isLentAgain(`${source}\ndef live(): ...`)).toBe(false);
  });
});

describe('the text of a program', () => {
  test.each([
    ['tabs', 'if True:\n\tresult = 1\n'],
    ['CRLF', 'if True:\r\n    result = \\\r\n 1\r\n'],
    ['lone CRs', 'if True:\r    result = 1\r'],
    ['a byte order mark', '\uFEFFresult = 1'],
    ['a coding line', '# -*- coding: latin-1 -*-\nresult = len("é")'],
    ['a coding line that names no encoding', '\uFEFF# coding: nonsense\nresult = 1'],
    ['a coding line that would hide code', '# coding: utf-7\nresult = 1 #+AAo-result = 2'],
  ])('a Python source may have %s', (_, source) => expect(run(source)).toBe('1'));

  test.each([
    ['x = 1\ny = "\0"', 'syntax at 2:6: Delete the invisible character'],
    ['x = "😀"; import time', "import at 1:18: You can't import time here: the judge's time is virtual."],
    ['\r\nimport pprint', "import at 2:8: You can't import pprint here: use print"],
    ['import uuid', 'Build an id from values that stay the same after a retry or a restart'],
    ['import threading', 'no lock could keep another out'],
    ['import logging.handlers', 'Use logging.basicConfig or logging.StreamHandler.'],
    ['from . import x', 'Remove the dot.'],
    ['import json.decoder', 'Import what you need from json itself.'],
    ['import antigravity', 'You can import __future__, abc,'],
    ['from typing import Optinal', 'Did you mean Optional?'],
    [`x = ${'-'.repeat(20_000)}1`, 'nested too deeply'],
  ])('the guard refuses a forbidden source with advice (%#)', (source, advice) =>
    expect(run(source)).toContain(advice),
  );
});
