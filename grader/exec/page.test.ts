import { execSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { givenContract } from '#content/testing/given-code.ts';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { captures, codeIn, sectionOf, tableOf, textOf } from '#ops/checks/manual/testing/pages.ts';
import { jsonDepthMax } from '../facade/json.ts';
import { argumentsMax } from '../facade/remote/remote-life.ts';
import { defaultTimeouts, lineUnitsMax, linesMax, protocolVersion, questions } from './protocol.ts';
import { kataFile, wrapping } from './testing/commands.ts';
import { exampleOn, framesUnder, headings, misfits, ownPage, page, sharingKatas } from './testing/page.ts';

const codeOf = (pattern: string): string =>
  globSync(pattern)
    .map((file) => readFileSync(file, 'utf8'))
    .join('\n');
const eventsIn = (code: string) =>
  captures(code, /(?:\[\s*'(?=\w+',\s+(?:0|(?:host\.|this\.#)?now))|pairsOf\(')(\w+)/g);
const callsIn = (code: string) => captures(code, /(?:call\[0\] [!=]== |case )'([a-z]\w*)'/g);

test('the protocol’s page says which frames each kata with a facade uses', () => {
  const withFacade = suiteFiles().flatMap(({ slug, facadeFile, folder }) => (facadeFile && !folder ? slug : []));
  expect(new Set(withFacade)).toEqual(new Set([...sharingKatas, ...Object.keys(headings)]));
  const listed = tableOf(page, 'Any language').map(([katas]) => new Set(codeIn(katas)));
  expect(listed).toEqual([new Set(sharingKatas), new Set(Object.keys(headings))]);
});

test('the protocol’s page lists the common frames and the transport’s', () => {
  const code = codeOf(join(import.meta.dirname, '../facade/life.ts'));
  expect(new Set(framesUnder('Common frames', 'the judge').keys())).toEqual(
    new Set([...eventsIn(code), 'hello', 'end', 'answer']),
  );
  expect(new Set(framesUnder('Common frames', 'your program').keys())).toEqual(new Set(callsIn(code)));
});

test('the protocol’s page lists the shared frames', () => {
  const code = codeOf(join(import.meta.dirname, '../facade/remote/remote-life.ts'));
  expect(new Set(framesUnder('Shared frames', 'the judge').keys())).toEqual(new Set(eventsIn(code)));
  expect(new Set([...framesUnder('Shared frames', 'your program').keys(), 'done'])).toEqual(new Set(callsIn(code)));
});

/** Each function of a contract's interfaces, with what it gives. */
function functionsOf(kata: string): [name: string, gives: string][] {
  const contract = givenContract(kata, 'typescript').replace(/\/\*[^]*?\*\//g, '');
  const interfaces = contract.slice(0, contract.indexOf('export declare'));
  return Array.from(interfaces.matchAll(/^ {2,4}(\w+)\([^]*?\): (\{|\w+)/gm), ([, name, type]) => [
    name!,
    { Promise: 'a promise', void: 'nothing', string: 'a value', number: 'a value', Persistent: 'a value' }[type!] ??
      'a handle',
  ]);
}

test.each(sharingKatas)('the protocol’s page says what each function of %s gives', (kata) => {
  const rows = tableOf(page, 'Holders and members');
  const said = (name: string) => rows.find(([, members]) => codeIn(members).includes(name))?.[0] ?? 'a promise';
  const functions = functionsOf(kata).filter(([name]) => !framesUnder('Common frames', 'your program').has(name));
  expect(functions.length).toBeGreaterThan(2);
  expect(functions.map(([name]) => [name, said(name)])).toEqual(functions);
});

test.each(Object.entries(headings))('the page of own frames lists every frame for %s', (kata, heading) => {
  const code = codeOf(kataFile(kata, 'facade/*.ts'));
  expect(new Set(framesUnder(heading, 'the judge').keys())).toEqual(new Set(eventsIn(code)));
  // A handler that answers 503 without a call is not started either, so the page spares payments `unwritten`.
  const left = ['done', ...(kata === 'idempotent-payments' ? ['unwritten'] : [])];
  expect(new Set(framesUnder(heading, 'your program').keys())).toEqual(
    new Set(callsIn(code)).difference(new Set(left)),
  );
});

test('the page of own frames names every payments fault and error code', () => {
  const contract = readFileSync(kataFile('idempotent-payments', 'api.d.ts'), 'utf8');
  const names = [...captures(contract, /^ {2}\| '(.+)'/gm), ...captures(contract, /'([A-Z]+_[A-Z]+)'/g)];
  expect(names.length).toBeGreaterThan(10);
  expect(names.filter((name) => !sectionOf(ownPage, 'Payments').includes(`"${name}"`))).toEqual([]);
});

test('the protocol’s page states the judge’s version, questions and limits', () => {
  expect(textOf(page)).toContain(`specifies version ${protocolVersion} of the protocol`);
  expect(captures(textOf(page) + textOf(ownPage), /^\| `\["(\w+)".*\| a question/gm)).toEqual(questions);
  expect(tableOf(page, 'Limits and checks').map(([, value]) => Number(value.replace(/\D/g, '')))).toEqual([
    defaultTimeouts.startMs / 1_000,
    defaultTimeouts.eventMs / 1_000,
    lineUnitsMax,
    linesMax,
    argumentsMax,
    jsonDepthMax,
  ]);
});

test.each([
  [page, 'election-on-zookeeper', 'callbacks.js'],
  [ownPage, 'raft-election', 'plain.js'],
])('a right node answers the example in %s as the page says', (file, kata, solution) => {
  const { judge, program } = exampleOn(file);
  const command = wrapping(kata, kataFile(kata, `solutions/${solution}`));
  expect(execSync(command, { input: judge, encoding: 'utf8' })).toBe(program);
  expect(misfits(kata, 'the judge', judge)).toEqual([]);
});
