// @slow
/** Makes a teacher's mistakes in a copy of the real texts. */
import { cpSync, globSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { readRules } from '#content/kata-files/read-rules.ts';
import { root } from '../root.ts';
import { readWild } from './katas.ts';
import { readModules } from './modules.ts';

const files = globSync('content/**/*.yaml', { cwd: root });
const copy = mkdtempSync(join(tmpdir(), 'quorum-dojo-texts-'));
const restore = (file: string): void => cpSync(join(root, file), join(copy, file));
for (const file of files) restore(file);
afterAll(() => rmSync(copy, { recursive: true }));

const rules = await readRules();
const readAll = (folder: string) => ({ wild: readWild(folder, rules), ...readModules(folder) });

function edit(file: string, change: (source: string) => string | Buffer): void {
  writeFileSync(join(copy, file), change(readFileSync(join(root, file), 'utf8')));
  onTestFinished(() => restore(file));
}

const outages = 'content/katas/outage-postmortem';
const questions = `${outages}/questions.yaml`;
const incident = `${outages}/incidents/github-2018-10-21.yaml`;
const key = `${outages}/keys/github-2018-10-21.yaml`;
const worked = `${outages}/worked-analysis.yaml`;
const entry = 'content/concepts/quorums.yaml';
const stories = 'content/spotting/stories/quorums.yaml';
const rubric = 'content/katas/idempotent-payments/rubric-key.yaml';
const election = 'content/katas/raft-election/rubric-key.yaml';
const wild = 'content/katas/raft-log/wild.yaml';

// Each edit ends on the line that the error must name.
test.each([
  ['a colon in a sentence', entry, /^name: .*/m, 'name: Quorums: a guide', 'name: is not valid YAML'],
  ['a tab', entry, '  where:', '\twhere:', 'source.what: is not valid YAML'],
  ['a colon in a list’s item', key, /^traps:/m, 'traps:\n  - Wrong: it was', 'traps[1]: must be text'],
  ['a hash in a sentence', entry, /^name: .*/m, 'name: Rule #1', 'name: is cut short by #'],
  ['a hash in a list’s item', election, 'per term, not', 'per term #2, not', 'explanation.lines[1].lookFor[1]: is cut'],
  ['a hash on a wrapped line', entry, /^name: .*/m, 'name: Rule\n  number #2', 'name: is cut short by #'],
  ['a hash that begins a wrapped line', entry, /^name: .*/m, 'name: Rule\n  #2 of Raft.', 'name: is cut short by #'],
  ['an indented item', election, '- before', '  - before', 'explanation.lines[2].lookFor[1]: takes in this line'],
  [
    'an indented choice',
    stories,
    /- id: leader-election\n.*/,
    '    - id: leader-election',
    '[1].tempting[1].why: takes in this line',
  ],
  ['an indented field', stories, 'concepts:', '  concepts:', '[1].text: takes in this line'],
  ['a range that runs backwards', questions, 'from: 60', 'from: 9000', 'fallacy.words.from: is more than “to”'],
  ['a leading asterisk', entry, /^name: .*/m, 'name: *Quorums*', 'name: begins with *'],
  ['a leading ampersand', entry, /^name: .*/m, 'name: &c and so on', 'name: begins with &'],
  ['an empty field', entry, /^name: .*/m, 'name:', 'name: is empty'],
  ['a field given twice', entry, /^source:/m, 'name:', 'name: appears twice'],
  ['an unknown field', incident, /^otherUrls:/m, 'links:', 'links: is an unknown field. Use title, publisher'],
  ['a missing field', entry, /^source:\n[^]*?(?=\n {2}where)/m, 'source:', 'source.what: is missing'],
  ['a date in words', incident, /^began: .*/m, 'began: 21 October', 'began: must be a date'],
  ['an insecure link', incident, /^url: https/m, 'url: http', 'url: must be an address'],
  ['an unknown concept', stories, /concepts: .*/, 'concepts: [quorum]', '[1].concepts[1]: "quorum" is unknown'],
  ['an unknown incident', entry, /^incidents: .*/m, 'incidents: [x]', 'incidents[1]: "x" is unknown'],
  ['an unknown rule', wild, /rules: .*/, 'rules: [commit]', '[1].rules[1]: "commit" is unknown'],
  ['another question’s claim', key, /right: .*/, 'right: [order]', 'questions.fallacy.right[1]: "order" is unknown'],
  ['an unknown claim', key, 'topology:', 'layout:', 'questions.fallacy.defensible.layout: is an unknown field'],
  ['an unknown worked claim', worked, /claims: .*/, 'claims: [x]', 'answers.fallacy.claims[1]: "x" is unknown'],
  [
    'two verdicts on a claim',
    key,
    'topology:',
    'latency:',
    'questions.fallacy.defensible.latency: "latency" is already',
  ],
  ['another file’s story id', stories, 'id: room-b', 'id: three-bookings', '[1].id: "three-bookings" is already'],
  ['a tempting right answer', stories, /(?<= {4}- )id: .*/, 'id: quorums', '[1].tempting[1].id: "quorums" is already'],
  ['a repeated choice', questions, 'id: clock', 'id: latency', 'time.choices[1].id: "latency" is already'],
  ['a repeated rubric line', rubric, 'id: record', 'id: claim', 'explanation.lines[2].id: "claim" is already'],
  [
    'a shorter argument',
    rubric,
    /(?<=argument:\n {2})lines:[^]*?(?=\n {4}- id: claim)/,
    'lines:',
    'argument.lines: has too few',
  ],
])('the error for %s names the file, line and field', (_, file, part, replacement, error) => {
  const [before] = readFileSync(join(root, file), 'utf8').split(part);
  const line = `${before}${replacement}`.split('\n').length;
  edit(file, (source) => source.replace(part, replacement));
  expect(() => readAll(copy)).toThrow(`${file}:${line}: ${error}`);
});

test('files that a Windows editor saved read the same', () => {
  for (const file of files) edit(file, (source) => `\uFEFF${source.replaceAll('\n', '\r\n')}`);
  expect(readAll(copy)).toEqual(readAll(root));
});

test('a file in another encoding is refused, rather than shown garbled', () => {
  edit(entry, () => Buffer.from('# Quorums\nname: Café\n', 'latin1'));
  expect(() => readAll(copy)).toThrow(`${entry}:2: name: is not UTF-8`);
});

test.each([
  [entry, 'content/concepts/quorum.yaml', 'content/concepts/quorum.yaml is not used. Name it after a concept'],
  [key, `${outages}/keys/new.yaml`, `${outages}/keys/new.yaml is not used. List its name in`],
  [wild, 'content/katas/raft-log/wild.yml', 'wild.yml is not used. End its name in .yaml.'],
  [key, 'elsewhere.yaml', `${key} is missing`],
  [rubric, 'elsewhere.yaml', `${rubric} is missing`],
])('renaming %s to %s is refused', (file, renamed, error) => {
  renameSync(join(copy, file), join(copy, renamed));
  onTestFinished(() => renameSync(join(copy, renamed), join(copy, file)));
  expect(() => readAll(copy)).toThrow(error);
});
