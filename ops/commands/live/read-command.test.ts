import { describe, expect, test } from 'vitest';
import { UsageError } from '../grade/exit-code.ts';
import { readCommand } from './read-command.ts';
import type { Machine } from './servers/installed.ts';
import { serverLines } from './servers/products.ts';

const file = import.meta.filename;
const debianJar = '/usr/share/java/zookeeper.jar';
const machineWith = (...files: string[]): Machine => ({
  env: { PATH: '/opt/bin:/usr/bin:.' },
  locate: (path) => (files.includes(path) ? path : undefined),
  versionOf: (path) => `Redis server v=${path.startsWith('/opt') ? '8.2.1' : '8.10.0'} sha=0`,
});

async function refusalOf(args: string[], machine = machineWith()): Promise<string> {
  const error: unknown = await readCommand(args, machine).catch((thrown: unknown) => thrown);
  expect(error).toBeInstanceOf(UsageError);
  return (error as UsageError).message;
}

describe('the live command', () => {
  test.each([
    [[], 'Usage: npm run --silent live -- <kata> <file> [--json] [--keep]'],
    [['election-on-etcd', file, '--seed', '1'], "Unknown option '--seed'. Usage: "],
    [
      ['raft-election', file],
      'Choose one of: election-on-etcd, election-on-zookeeper, idempotent-payments, payments-on-redis.',
    ],
    [['payments-on-dynamodb', file], 'DynamoDB runs only at Amazon. Choose one of'],
    [['election-on-etcd', file, '--keep'], 'Leave out --keep.'],
    [['payments-on-redis', 'mine.py'], 'Cannot run mine.py: live runs only TypeScript and JavaScript.'],
    [['election-on-etcd', 'mine.go'], 'Cannot run mine.go: live runs only TypeScript and JavaScript.'],
    [['election-on-etcd', 'mine.txt'], 'Cannot run mine.txt. Use one of these extensions: .ts'],
    [['election-on-etcd', 'missing.ts'], 'Cannot read missing.ts: no such file (ENOENT).'],
  ])('live refuses %j', async (args, words) => {
    expect(await refusalOf(args)).toContain(words);
  });

  test.each([
    [
      'election-on-etcd',
      ['etcd'],
      'Cannot find etcd on PATH. Install the package etcd-server (Debian, Ubuntu) or etcd',
    ],
    ['election-on-zookeeper', ['/usr/bin/java'], 'Cannot find ZooKeeper. Install the package zookeeper (Debian'],
    ['election-on-zookeeper', [debianJar], 'Cannot find Java, which ZooKeeper needs. Install the package default-jre'],
    ['payments-on-redis', [], 'Cannot find redis-server on PATH. Install the package redis-server'],
    ['payments-on-redis', ['/opt/bin/redis-server'], 'is Redis 8.2.1, which lacks IFEQ and DELEX. Install'],
  ])('live names the package that %s needs on a machine with only %j', async (kata, files, words) => {
    expect(await refusalOf([kata, file], machineWith(...files))).toContain(words);
  });

  test.each([
    ['election-on-etcd', ['/usr/bin/etcd', '/opt/bin/etcd'], '/opt/bin/etcd'],
    ['election-on-zookeeper', ['/usr/bin/java', debianJar], debianJar],
    ['election-on-zookeeper', ['/usr/bin/java', debianJar, '/opt/bin/zkServer.sh'], '/opt/lib/*'],
    ['payments-on-redis', ['/opt/bin/redis-server', '/usr/bin/redis-server'], '/usr/bin/redis-server'],
    ['idempotent-payments', [], 'the built-in one'],
  ])('live runs %s on a machine with %j against %s', async (kata, files, path) => {
    const command = await readCommand([kata, file, '--json'], machineWith(...files));
    expect(command).toMatchObject({ kata, language: 'typescript', json: true, installed: { path } });
  });
});

test('the full test run names the servers that it used, and those that it skipped', () => {
  expect(serverLines(machineWith('/opt/bin/etcd', '/usr/bin/etcd'))).toEqual([
    'The tests against a real etcd used /opt/bin/etcd.',
    'The tests against a real etcd used /usr/bin/etcd.',
    expect.stringMatching(/^Skipped the tests against a real ZooKeeper\. .*Install the package zookeeper/),
    'The tests against a real PostgreSQL used the built-in one.',
    expect.stringMatching(/^Skipped the tests against a real Redis\./),
  ]);
});
