import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, globSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { judgedKatas } from '#content/catalogue.ts';
import { finePrintOf } from '#content/families/folder/contracts/index.ts';
import { findDescription } from '#content/kata-files/find-description.ts';
import { readFinePrintPhrases } from '#content/kata-files/read-vocabulary.ts';
import { givenContract } from '#content/testing/given-code.ts';
import { errorBody } from '#contract/api/errors.ts';
import { languages } from '#contract/language/languages.ts';
import { isLocalLanguage, terminalLanguages } from '#contract/language/local-languages.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { tryFindGo } from '#ops/build/try-go.ts';
import { root } from '#ops/build/root.ts';
import { serve } from '#ops/server/front/testing/serve.ts';
import { readCommand } from '../grade/read-command.ts';
import { readCommand as readSubmission } from '../submit/read-command.ts';
import { run, scratchFolder, start, startedFolder } from './testing/commands.ts';
import { solutionFile } from '../grade/working-folder.ts';

const read = (...path: string[]) => readFileSync(join(...path), 'utf8');
const token = `qdojo_${'ab'.repeat(32)}`;
const signedIn = { QUORUM_DOJO_URL: 'http://127.0.0.1:3000', QUORUM_DOJO_TOKEN: token };

test.each(judgedKatas)(
  '$slug starts in each of its languages, with a task, its contract and no secret @slow',
  async (kata) => {
    for (const language of kata.inFolder ? terminalLanguages : languages) {
      using folder = await startedFolder(kata.slug, language);
      expect(read(folder.path, solutionFile(language))).not.toBe('');
      expect(read(folder.path, 'task.md')).toMatch(/^# .+\n[^]+\n## Fine print\n\n\S/);
      expect(read(folder.path, 'task.md')).not.toContain('<!--');
      expect(readdirSync(folder.path, { recursive: true }).join()).not.toMatch(/suite|solutions|mutant|hints/);
      if (kata.inFolder || isLocalLanguage(language)) continue;
      const contracts = globSync(['*.{d.ts,pyi}', '*/api.go'], { cwd: folder.path });
      expect(contracts.map((file) => read(folder.path, file))).toContain(givenContract(kata.slug, language));
    }
  },
);

const typed = byDepth(
  ['raft-election', 'lease-lock'],
  judgedKatas.map(({ slug }) => slug),
);
const bin = (name: string) => join(root, 'node_modules/.bin', name);

test.each(typed)('an editor finds the types of %s in TypeScript and Python @full', async (kata) => {
  using typescript = await startedFolder(kata, 'typescript');
  expect(spawnSync(bin('tsc'), { cwd: typescript.path, encoding: 'utf8' })).toMatchObject({ status: 0, stdout: '' });
  using python = await startedFolder(kata, 'python');
  const { stdout } = spawnSync(bin('basedpyright'), ['--outputjson'], { cwd: python.path, encoding: 'utf8' });
  const { summary, generalDiagnostics } = JSON.parse(stdout);
  expect(summary.filesAnalyzed).toBe(2);
  expect(
    generalDiagnostics.filter(({ rule }: { rule: string }) => /Missing|Undefined|AttributeAccess/.test(rule)),
  ).toEqual([]);
});

test.each(typed)('Go builds the working folder of %s @go @full', async (kata) => {
  const { executable } = (await tryFindGo(() => {})) as { executable: string };
  using folder = await startedFolder(kata, 'go');
  const env = { ...process.env, GOTOOLCHAIN: 'local', GOROOT: '' };
  expect(spawnSync(executable, ['build', './...'], { cwd: folder.path, env, encoding: 'utf8' })).toMatchObject({
    status: 0,
    stderr: '',
  });
});

test('the task uses its language’s names and limits', async () => {
  using folder = await startedFolder('quorum-register', 'Rust');
  expect(read(folder.path, 'task.md')).toMatch(/starts as `None`[^]*without a sandbox/);
  for (const phrase of Object.keys(readFinePrintPhrases('rust')))
    expect(finePrintOf(findDescription('quorum-register')!)).toContain(phrase);
});

test('kata start overwrites nothing, but joins a new git repository', async () => {
  using folder = scratchFolder();
  writeFileSync(join(folder.path, '.gitignore'), 'mine');
  const request = { kata: 'logical-clocks', folder: folder.path };
  expect((await start(request)).code).toBe(0);
  writeFileSync(join(folder.path, 'solution.ts'), 'my work');
  expect(await start(request)).toEqual({ code: 2, said: expect.stringContaining('Nothing was written') });
  expect([read(folder.path, 'solution.ts'), read(folder.path, '.gitignore')]).toEqual(['my work', 'mine']);
});

test('a second language gets a folder beside the first @slow', async () => {
  using home = scratchFolder();
  for (const [language, code] of [
    ['java', 0],
    ['rust', 0],
    ['java', 2],
    ['rust', 2],
  ] as const)
    expect((await run(home.path, ['kata', 'start', 'paxos', '--language', language])).code).toBe(code);
  expect(readdirSync(home.path)).toEqual(['paxos', 'paxos-rust']);
});

test.each([
  [{ kata: 'raft-election', language: 'java' }, 'raft-election has no starter in Java. Choose typescript'],
  [{ kata: 'paxos', language: 'c' }, '--language must be typescript'],
  [{ kata: 'outage-postmortem' }, 'Choose one of: logical-clocks'],
  [{ kata: 'zebra-census' }, 'set QUORUM_DOJO_URL and QUORUM_DOJO_TOKEN'],
])('kata start refuses %j, and writes nothing', async (request, words) => {
  using folder = scratchFolder();
  expect(await start({ ...request, folder: folder.path })).toEqual({ code: 2, said: expect.stringContaining(words) });
  expect(readdirSync(folder.path)).toEqual([]);
});

test('an author’s folder starts too, without what its author hid', async () => {
  using home = scratchFolder();
  const kata = join(home.path, 'counter');
  const folder = join(home.path, 'work');
  cpSync(join(root, 'content/folder-files/counter'), kata, { recursive: true });
  const hidden = '<!-- secret -->\n\n<div hidden>\n\nsecret\n\n</div>\n\n[//]: # (secret)';
  writeFileSync(
    join(kata, 'prompt.md'),
    `# Count\n\nUse $n_1$, 2<sup>n</sup> and \`setTimer\`.\n\n${hidden}\n\n![Ring](ring.svg)\n`,
  );
  writeFileSync(join(kata, 'ring.svg'), '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>');
  await start({ kata, folder, language: 'rust' });
  expect(read(folder, 'task.md')).toContain(
    'Use $n_1$, 2<sup>n</sup> and `set_timer`.\n\n![Ring](ring.svg)\n\n## Fine',
  );
  expect(read(folder, 'ring.svg')).toBe(read(kata, 'ring.svg'));
  expect((await readCommand([folder])).folder?.slug).toBe('counter');
});

const own = 'own-0123456789ab';
const task = {
  slug: own,
  name: 'paxos',
  title: 'Our \u001b[2J Paxos',
  task: '# Ours\n',
  contract: 'the contract',
  starter: 'the starter',
  pictures: {
    'img/ring.png': 'AA==',
    '../up.png': 'AA==',
    '/top.png': 'AA==',
    '.vscode/a.png': 'AA==',
    'sitecustomize.py': 'AA==',
  },
};

async function siteThatAnswers(status: number, body: object) {
  const asked: string[] = [];
  const { server } = await serve((request, response) => {
    asked.push(request.url!);
    response.writeHead(status).end(JSON.stringify(body));
  });
  return { asked, env: { ...signedIn, QUORUM_DOJO_URL: `http://127.0.0.1:${(server.address() as AddressInfo).port}` } };
}

test('with a token, a cohort’s own kata starts, and only submit can judge it', async () => {
  using home = scratchFolder();
  const folder = join(home.path, 'work');
  const { asked, env } = await siteThatAnswers(200, task);
  const { said } = await start({ kata: 'paxos', language: 'python', folder }, env);
  expect(asked).toEqual(['/api/v1/katas/paxos/task?language=python']);
  expect(said).toMatch(/“Our ␛\[2J Paxos”[^]*submit$/);
  expect(readdirSync(home.path)).toEqual(['work']);
  expect(readdirSync(folder).sort().join(' ')).toBe(
    '.gitignore dojo.json img paxos_kata.pyi pyrightconfig.json solution.py task.md',
  );
  await expect(readCommand([folder])).rejects.toThrow(/submit instead: npm .*submit$/);
  expect((await readSubmission([folder], env)).practice).toEqual({
    kata: own,
    language: 'python',
    source: 'the starter',
  });
});

test.each([
  ['Java', 'java', task, 'Ours is dojo--paxos.'],
  ['a name that leaves the folder', 'go', { ...task, name: '../paxos' }, 'Cannot read the answer'],
  ['a contract without a package', 'go', task, 'has no package'],
])('a cohort’s own kata does not start with %s', async (_, language, answer, words) => {
  using folder = scratchFolder();
  const { env } = await siteThatAnswers(200, answer);
  const kata = language === 'java' ? 'paxos' : 'zebras';
  expect(await start({ kata, language, folder: folder.path }, env)).toEqual({
    code: 2,
    said: expect.stringContaining(words),
  });
  expect(readdirSync(folder.path)).toEqual([]);
});

test.each([
  ['has no such kata of its own', 200, { ...task, slug: 'paxos' }],
  ['is too old', 404, errorBody('not-found', 'The API has no such path.')],
  ['is down', 503, {}],
])('our kata starts at once if the site %s, and is submitted as ours', async (_, status, body) => {
  using folder = scratchFolder();
  const { asked, env } = await siteThatAnswers(status, body);
  expect((await start({ kata: 'paxos', folder: folder.path }, env)).code).toBe(0);
  expect(asked).toHaveLength(1);
  expect((await readSubmission([folder.path], env)).practice.kata).toBe('dojo--paxos');
});

test.each(['java', 'rust'])('submit sends no %s', async (language) => {
  using folder = await startedFolder('quorum-register', language);
  await expect(readSubmission([folder.path], signedIn)).rejects.toThrow(
    /cannot judge (Java|Rust), so nothing was submitted/,
  );
});

test('dojo.json works as editors save it, and a broken one gets a clear error', async () => {
  using folder = await startedFolder('logical-clocks', 'python');
  const file = join(folder.path, 'dojo.json');
  writeFileSync(file, Buffer.from(`\uFEFF${read(file).replaceAll('\n', '\r\n')}`, 'utf16le'));
  expect((await readCommand([folder.path])).request).toMatchObject({ kata: 'logical-clocks', language: 'python' });
  for (const [text, words] of [
    ['{', 'dojo.json'],
    [' '.repeat(9_000), 'did not write it'],
    ['{"format": 1, "kata": "nothing", "language": "python"}', 'Cannot grade kata'],
    ['{"format": 1, "kata": "paxos", "language": "python", "folder": "gone"}', 'If that folder has moved'],
  ] as const) {
    writeFileSync(file, text);
    await expect(readCommand([folder.path])).rejects.toThrow(words);
  }
});

test('grade keeps its meaning for a kata and a file, even beside a working folder of that name @slow', async () => {
  using home = scratchFolder();
  mkdirSync(join(home.path, 'logical-clocks'));
  await start({ kata: 'raft-election', folder: join(home.path, 'logical-clocks') });
  const starter = join(root, 'content/katas/logical-clocks/starter.ts');
  const { stdout } = await run(join(home.path, 'logical-clocks'), ['grade', 'logical-clocks', starter]);
  expect(stdout).toMatch(/^◌ Unfinished/);
  expect(stdout).not.toContain('Step 1');
  expect(existsSync(join(home.path, 'logical-clocks/verdict.json'))).toBe(false);
});

test('example prints Raft’s starter only for Raft @slow', async () => {
  for (const args of [[], ['raft-election']])
    expect((await run(root, ['example', ...args])).stdout).toBe(read(root, 'public/examples/Raft.java'));
  expect(await run(root, ['example', 'quorum-register'])).toEqual({
    code: 2,
    stdout: '',
    stderr: expect.stringContaining('kata -- start quorum-register'),
  });
});
