import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root } from '../build/root.ts';

/** The lines that the rule refuses. */
function refusedBy(rule: string, lines: readonly string[]): string[] {
  const folder = mkdtempSync(join(tmpdir(), 'lint-'));
  const config = { jsPlugins: [join(import.meta.dirname, 'lint-rules.ts')], rules: { [`dojo/${rule}`]: 'error' } };
  writeFileSync(join(folder, 'config.json'), JSON.stringify({ ...config, categories: { correctness: 'off' } }));
  writeFileSync(join(folder, 'code.ts'), lines.join('\n'));
  const args = [join(root, 'node_modules/oxlint/bin/oxlint'), '-c', 'config.json', '-f', 'unix', 'code.ts'];
  const { stdout } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });
  rmSync(folder, { recursive: true });
  return lines.filter((_, index) => stdout.includes(`code.ts:${index + 1}:`));
}

it('the linter refuses each way to query learners’ work from outside its module', () => {
  const queries = [
    'database().attempt.findMany({});',
    'transaction.submission.updateMany({});',
    'database.$queryRaw`select from "Writing"`;',
    `database.$queryRawUnsafe('select from "Attempt"');`,
    'database.draft.findMany({ where: { attemptId } });',
    'database.grant.findMany({ where: { attempt: { accountId } } });',
    'database.account.findUnique({ where: { id } }).submissions();',
    'const { writing } = database();',
    'const include = { submissions: true };',
    'const forged = row as Seen<Attempt>;',
    'const alsoForged = row as SeenAttempt;',
  ];
  const others = ['code.submission.createdAt.getTime();', 'database.grant.findMany({ where: { attemptId } });'];
  expect(refusedBy('work-tables', [...queries, ...others])).toEqual(queries);
});

it('the linter refuses a read without a reader, and a condition for consent outside access', () => {
  const reads = ['function read(database: Database) {}', 'sql`where m."sharesSince" is not null`;'];
  expect(refusedBy('work-readers', [...reads, 'function list(viewer: Viewer) {}'])).toEqual(reads);
});

it('the linter keeps the workers’ reader from the site', () => {
  const read = "unrestricted(database(), 'worker');";
  expect(refusedBy('site-readers', [read, "unrestricted(database(), 'queue');"])).toEqual([read]);
});
