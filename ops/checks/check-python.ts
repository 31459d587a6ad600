/**
 * Checks our own Python, for `npm test`. `npm run lint`, `types` and `format` each run one part, with `--lint`,
 * `--types` or `--write`.
 */
import { globSync, readFileSync, writeFileSync, copyFileSync, mkdirSync, rmSync } from 'node:fs';
import { join, basename, dirname } from 'node:path';
import { pythonModuleOf } from '#content/kata-definition/kata.ts';
import { formatWidth } from '#content/source/format-source.ts';
import { runCommand } from '#contract/command/failure.ts';
import { parseFlags } from '#contract/command/flags.ts';
import { root } from '../build/root.ts';
import { isContractSource, writeDerivedCode } from './derived-code.ts';
import { listTypeProblems } from './pyright.ts';
import { loadRuff } from './ruff.ts';

const read = (file: string): string => readFileSync(join(root, file), 'utf8');
const { flags } = await runCommand(() =>
  parseFlags(process.argv.slice(2), { flags: { lint: 'switch', types: 'switch', write: 'switch' } }),
);
const { lint, types, write } = flags;
const all = !lint && !types && !write;

const ruff = loadRuff(read('ruff.toml'), formatWidth);
const files = [
  ...globSync('{app,content,e2e,grader,ops}/**/*.{py,pyi}', { cwd: root }).filter(
    (file) => !ruff.isExempt(file) && !isContractSource(file),
  ),
  ...writeDerivedCode('python'),
];
// Ruff's WebAssembly build cannot format a stub as a stub. The linter still checks its width.
const unformatted = files.filter((file) => file.endsWith('.py') && ruff.format(file, read(file)) !== read(file));
if (write) for (const file of unformatted) writeFileSync(join(root, file), ruff.format(file, read(file)));

const problems = [
  ...(all ? unformatted.map((file) => `${file} is not formatted. Run npm run format.`) : []),
  ...(all || lint ? files.flatMap((file) => ruff.lint(file, read(file))) : []),
  ...(all || types ? typeProblems() : []),
];
for (const problem of problems) console.log(problem);
if (problems.length > 0) process.exitCode = 1;

/** Python imports a contract by its kata's name, so each `api.pyi` gets a copy of that name. Editors use them too. */
function writeStubs(): void {
  const stubs = join(root, 'content/generated/python');
  rmSync(stubs, { recursive: true, force: true });
  mkdirSync(stubs, { recursive: true });
  for (const contract of files.filter((file) => basename(file) === 'api.pyi'))
    copyFileSync(join(root, contract), join(stubs, `${pythonModuleOf(basename(dirname(contract)))}.pyi`));
}

function typeProblems(): string[] {
  writeStubs();
  return listTypeProblems(root);
}
