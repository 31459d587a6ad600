import { execSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { captures, sectionOf, tableOf, textOf } from '#ops/checks/manual/testing/pages.ts';
import { defaultTimeouts, lineUnitsMax, linesMax, protocolVersion, questions } from './protocol.ts';
import { kataFile, wrapping } from './testing/commands.ts';
import { example, framesUnder, headings, page } from './testing/page.ts';

const codeOf = (pattern: string): string =>
  globSync(pattern)
    .map((file) => readFileSync(file, 'utf8'))
    .join('\n');
const eventsIn = (code: string) => captures(code, /(?:\[\s*'(?=\w+',\s+(?:0|(?:host\.)?now))|pairsOf\(')(\w+)/g);
const callsIn = (code: string) => captures(code, /(?:call\[0\] [!=]== |case )'([a-z]\w*)'/g);

test('the protocol’s page has a section for every kata with a facade', () => {
  const katas = suiteFiles().filter(({ facadeFile }) => facadeFile);
  expect(new Set(katas.map(({ slug }) => slug))).toEqual(new Set(Object.keys(headings)));
});

test('the protocol’s page lists the common frames and the transport’s', () => {
  const code = codeOf(join(import.meta.dirname, '../facade/life.ts'));
  expect(new Set(framesUnder('Common frames', 'the judge').keys())).toEqual(
    new Set([...eventsIn(code), 'hello', 'end', 'answer']),
  );
  expect(new Set(framesUnder('Common frames', 'your program').keys())).toEqual(new Set(callsIn(code)));
});

test.each(Object.entries(headings))('the protocol’s page lists every frame for %s', (kata, heading) => {
  const code = codeOf(kataFile(kata, 'facade/*.ts'));
  expect(new Set(framesUnder(heading, 'the judge').keys())).toEqual(new Set(eventsIn(code)));
  // A handler that answers 503 without a call is not started either, so the page spares payments `unwritten`.
  const left = ['done', ...(kata === 'idempotent-payments' ? ['unwritten'] : [])];
  expect(new Set(framesUnder(heading, 'your program').keys())).toEqual(
    new Set(callsIn(code)).difference(new Set(left)),
  );
});

test('the protocol’s page names every payments fault and error code', () => {
  const contract = readFileSync(kataFile('idempotent-payments', 'api.d.ts'), 'utf8');
  const names = [...captures(contract, /^ {2}\| '(.+)'/gm), ...captures(contract, /'([A-Z]+_[A-Z]+)'/g)];
  expect(names.length).toBeGreaterThan(10);
  expect(names.filter((name) => !sectionOf(page, 'Payments').includes(`"${name}"`))).toEqual([]);
});

test('the protocol’s page states the judge’s version, questions and limits', () => {
  expect(textOf(page)).toContain(`specifies version ${protocolVersion} of the protocol`);
  expect(captures(textOf(page), /^\| `\["(\w+)".*\| a question/gm)).toEqual(questions);
  expect(tableOf(page, 'Limits and checks').map(([, value]) => Number(value.replace(/\D/g, '')))).toEqual([
    defaultTimeouts.startMs / 1_000,
    defaultTimeouts.eventMs / 1_000,
    lineUnitsMax,
    linesMax,
  ]);
});

test('a right node answers the page’s example as the page says', () => {
  const command = wrapping('raft-election', kataFile('raft-election', 'solutions/plain.js'));
  expect(execSync(command, { input: example.judge, encoding: 'utf8' })).toBe(example.program);
});
