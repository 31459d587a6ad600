/** Each variant's solution, built from its real starter one stage at a time. */
import { readFileSync } from 'node:fs';
import { applied, type Edit } from '#content/testing/mutants.ts';

/** The starter, and the program after each step. The nth program holds n stages. */
function built(slug: string, steps: readonly (readonly Edit[])[]): string[] {
  const programs = [readFileSync(`content/katas/${slug}/starter.js`, 'utf8')];
  for (const edits of steps) programs.push(applied(edits, programs.at(-1)!));
  return programs;
}

export const onEtcd = built('election-on-etcd', [
  [
    [
      'async campaign() {}',
      [
        'async campaign() {',
        '  const { etcd, election, ttl } = this.env;',
        '  const found = await etcd.get(election);',
        '  if (found.kvs.length > 0) return;',
        '  const { ID } = await etcd.leaseGrant(ttl);',
        '  const won = await this.create(election, ID);',
        '  if (!won.succeeded) return;',
        '  this.env.lead(won.revision);',
        '  while (!this.stopped) {',
        '    await this.env.sleep(ttl * 300);',
        '    await etcd.leaseKeepAlive(ID);',
        '  }',
        '}',
      ],
    ],
  ],
  [
    ['const won', ['this.lease = ID;', 'const won']],
    ['sleep(ttl * 300);', ['sleep(ttl * 300);', 'if (this.stopped) break;']],
    [
      'this.stopped = true;',
      [
        'this.stopped = true;',
        'this.env.follow();',
        'if (this.lease) await this.env.etcd.leaseRevoke(this.lease).catch(() => {});',
      ],
    ],
  ],
  [
    ['length > 0', 'length > 0 || this.stopped'],
    ['this.lease = ID;', ['if (this.stopped) return;', 'this.lease = ID;']],
    ['!won.succeeded', '!won.succeeded || this.stopped'],
  ],
  [
    [
      'const { ID }',
      [
        'const leadUntil = (deadline) => {',
        '  this.deadline = deadline;',
        '  this.env.clearTimer(this.timer);',
        '  this.timer = this.env.setTimer(deadline - this.env.now(), this.env.follow);',
        '};',
        'const isOver = () => this.env.now() >= this.deadline;',
        'leadUntil(this.env.now() + ttl * 1000);',
        'const { ID }',
      ],
    ],
    [
      'await etcd.leaseKeepAlive(ID);',
      [
        'const sentAt = this.env.now();',
        'const { TTL } = await etcd.leaseKeepAlive(ID);',
        'if (TTL === 0 || isOver()) return;',
        'leadUntil(sentAt + TTL * 1000);',
      ],
    ],
    ['await this.env.sleep(500);', ['this.env.follow();', 'await this.env.sleep(500);']],
  ],
  [['!won.succeeded', '!won.succeeded || isOver()']],
]);

export const onZooKeeper = built('election-on-zookeeper', [
  [
    ['the same one again', ['the same one again', '  this.campaign();']],
    [
      'async look() {}',
      [
        'async look() {',
        '  const { election, id } = this.environment;',
        '  if (!this.path) {',
        "    await this.zk.create(election, '', 'PERSISTENT').catch((error) => {",
        "      if (codeOf(error) !== 'NODE_EXISTS') throw error;",
        '    });',
        "    this.path = await this.zk.create(`${election}/${this.zk.sessionId}-`, id, 'EPHEMERAL_SEQUENTIAL');",
        '  }',
        '  const queue = await this.zk.getChildren(election);',
        '  queue.sort((a, b) => numberOf(a) - numberOf(b));',
        '  const place = queue.findIndex((name) => this.path.endsWith(name));',
        '  if (place === 0) return this.environment.lead(numberOf(this.path));',
        '}',
      ],
    ],
  ],
  [
    [
      'lead(numberOf(this.path));',
      [
        'lead(numberOf(this.path));',
        'const ahead = await this.zk.exists(`${election}/${queue[place - 1]}`, () => this.campaign());',
      ],
    ],
    [
      'async stop() {}',
      ['async stop() {', '  this.environment.follow();', '  await this.zk.close().catch(() => {});', '}'],
    ],
  ],
  [
    ['async stop() {', ['async stop() {', '  this.stopped = true;']],
    ['queue.sort', ['if (this.stopped) return;', 'queue.sort']],
    ['() => this.campaign());', ['() => this.campaign());', 'if (!ahead) return this.look();']],
  ],
  [
    ['reconnects by itself', ['reconnects by itself', '  this.environment.follow();']],
    ['is finished', ['is finished', '  this.path = undefined;', '  this.connect();']],
  ],
  [
    [
      'this.path = await',
      [
        'const names = await this.zk.getChildren(election);',
        'this.path = names.find((name) => name.startsWith(this.zk.sessionId));',
        'this.path ??= await',
      ],
    ],
  ],
]);
