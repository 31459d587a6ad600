/**
 * Checks our own Python, for `npm test`. `npm run lint`, `types` and `format` each run one part, with `--lint`,
 * `--types` or `--write`.
 */
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { formatWidth } from '#content/source/format-source.ts';
import { loadRuff } from './ruff.ts';
import { typeProblems } from './type-problems.ts';
import { root } from '../build/root.ts';

const read = (file: string): string => readFileSync(join(root, file), 'utf8');
const flag = { type: 'boolean' } as const;
const { lint, types, write } = parseArgs({ options: { lint: flag, types: flag, write: flag } }).values;
const all = !lint && !types && !write;

const ruff = loadRuff(read('ruff.toml'), formatWidth);
const files = globSync('{app,content,e2e,grader,ops}/**/*.{py,pyi}', { cwd: root }).filter(
  (file) => !ruff.isExempt(file),
);
// Ruff's WebAssembly build cannot format a stub as a stub. The linter still checks its width.
const unformatted = files.filter((file) => file.endsWith('.py') && ruff.format(file, read(file)) !== read(file));
if (write) for (const file of unformatted) writeFileSync(join(root, file), ruff.format(file, read(file)));

const problems = [
  ...(all ? unformatted.map((file) => `${file} is not formatted. Run npm run format.`) : []),
  ...(all || lint ? files.flatMap((file) => ruff.lint(file, read(file))) : []),
  ...(all || types ? typeProblems(root) : []),
];
for (const problem of problems) console.log(problem);
if (problems.length > 0) process.exitCode = 1;
