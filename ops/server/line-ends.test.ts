// @slow
/** Settings from a file with Windows line ends. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { root } from '../build/root.ts';
import { environment, readSettings, settingWarnings } from './settings.ts';

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'quorum-dojo-line-ends-'))));
afterEach(() => rmSync(folder, { recursive: true }));

const everySetting: Record<keyof typeof environment.shape, string> = {
  HOST: '0.0.0.0',
  PORT: '4000',
  PUBLIC_URL: 'https://dojo.test',
  DATABASE_URL: 'postgresql://db.test/dojo',
  DATA_DIR: '/dojo/data',
  SIGN_UP: 'closed',
  SIGN_ON_ISSUER: 'https://id.test',
  SIGN_ON_CLIENT_ID: 'dojo',
  SIGN_ON_CLIENT_SECRET: 'hunter2',
  SIGN_ON_NAME: 'Campus',
  SIGN_ON_DOMAINS: 'uni.test',
  SIGN_ON_HOURS: '8',
  SIGN_ON_ONLY: '1',
  TRUST_PROXY: '1',
  AUTH_SECRET: ` ${'s'.repeat(32)} `,
  JUDGE_CHILDREN: '3',
  JUDGE_PRIORITY: 'normal',
  ADDED_LANGUAGES: 'go',
  BACKUP_DIR: '/dojo/backups',
  DAILY_BACKUPS: '3',
  METRICS_TOKEN: 't'.repeat(16),
  LOG_LEVEL: 'warn',
  SMTP_URL: 'smtp://mail.test',
};

const node = (args: string[], env: Record<string, string>) =>
  spawnSync(process.execPath, args, { cwd: root, env: { ...process.env, ...env }, encoding: 'utf8' });

it('every setting means the same with a carriage return, and a secret keeps its spaces', () => {
  const env = Object.fromEntries(Object.entries(everySetting).map(([name, value]) => [name, `${value}\r`]));
  expect(readSettings(env)).toEqual({ ...readSettings(everySetting), authSecret: everySetting.AUTH_SECRET });
});

it('a setting that is only a carriage return counts as unset', () => {
  const env = Object.fromEntries(Object.keys(environment.shape).map((name) => [name, '\r']));
  expect(readSettings(env)).toEqual(readSettings({}));
  expect(settingWarnings(env)).toEqual([]);
});

it('a setting that is made from another loses both carriage returns', () => {
  expect(readSettings({ BACKUP_DIR: '/dojo\r/backups\r' }).backupDir).toBe('/dojo/backups');
});

it('an installation keeps the folders that it made with a carriage return', () => {
  const made = join(folder, 'data\r');
  mkdirSync(made);
  expect(readSettings({ DATA_DIR: made, BACKUP_DIR: relative(root, made) })).toMatchObject({
    dataDir: made,
    backupDir: made,
  });
});

it('the bootstrap cleans other programs’ variables too, and warns of a folder that it keeps', () => {
  const probe = join(folder, 'probe.cjs');
  writeFileSync(probe, 'console.log(JSON.stringify([process.env.PGPASSWORD, process.env.DATA_DIR]));');
  const env = { PGPASSWORD: 'hunter2\r', DATA_DIR: join(folder, 'data\r') };
  mkdirSync(env.DATA_DIR);
  const { stdout, stderr } = node(['ops/bootstrap.cjs', relative(root, probe)], env);
  expect(JSON.parse(stdout)).toEqual(['hunter2', env.DATA_DIR]);
  expect(stderr).toContain('Warning: DATA_DIR names a folder');
});

it('the package’s home loses its carriage return, unless that folder exists', () => {
  const env = { QUORUM_DOJO_HOME: join(folder, 'home\r') };
  expect(node(['ops/package/bin.cjs'], env).stdout).toContain(`${folder}/home/data`);
  mkdirSync(env.QUORUM_DOJO_HOME);
  expect(node(['ops/package/bin.cjs'], env).stdout).toContain(`${folder}/home\r/data`);
});
