/** What a learner writes in JavaScript at each step of each variant's lesson. */
import type { Edit } from '#content/testing/mutants.ts';

export const onEtcd: Edit[][] = [
  [
    [
      'async campaign() {}',
      [
        'async campaign() {',
        '  const { etcd, election, ttl } = this.env;',
        '  const { ID } = await etcd.leaseGrant(ttl);',
        '  const won = await this.create(election, ID);',
        '  if (!won.succeeded) return;',
        '  this.env.lead(1);',
        '}',
      ],
    ],
  ],
  [
    ['const { ID }', ['const found = await etcd.get(election);', 'if (found.kvs.length > 0) return;', 'const { ID }']],
    [
      'lead(1);',
      [
        'lead(1);',
        'while (!this.stopped) {',
        '  await this.env.sleep((ttl * 1000) / 3);',
        '  await etcd.leaseKeepAlive(ID);',
        '}',
      ],
    ],
  ],
  [
    ['const won', ['this.lease = ID;', 'const won']],
    ['/ 3);', ['/ 3);', 'if (this.stopped) return;']],
    [
      'this.stopped = true;',
      ['this.stopped = true;', 'this.env.follow();', 'await this.env.etcd.leaseRevoke(this.lease).catch(() => {});'],
    ],
  ],
  [['lead(1)', 'lead(won.revision)']],
  [
    ['length > 0', 'length > 0 || this.stopped'],
    ['this.lease = ID;', ['this.lease = ID;', 'if (this.stopped) return;']],
    ['!won.succeeded', '!won.succeeded || this.stopped'],
    ['await this.env.etcd.leaseRevoke', 'if (this.lease) await this.env.etcd.leaseRevoke'],
  ],
  [
    ['const { ID }', ['let deadline = this.env.now() + ttl * 1000;', 'const { ID }']],
    ['lead(won.revision);', ['lead(won.revision);', 'this.followAt(deadline);']],
    [
      'await etcd.leaseKeepAlive(ID);',
      [
        'const sentAt = this.env.now();',
        'const { TTL } = await etcd.leaseKeepAlive(ID);',
        'if (TTL > 0) deadline = sentAt + TTL * 1000;',
        'this.followAt(deadline);',
      ],
    ],
    [
      'async stop() {',
      [
        'followAt(deadline) {',
        '  if (this.timer) this.env.clearTimer(this.timer);',
        '  this.timer = this.env.setTimer(deadline - this.env.now(), this.env.follow);',
        '}',
        '',
        'async stop() {',
      ],
    ],
  ],
  [
    ['if (TTL > 0) ', ['if (TTL === 0 || this.env.now() >= deadline) return;', '']],
    [
      'await this.env.sleep(500);',
      ['this.env.follow();', 'if (this.timer) this.env.clearTimer(this.timer);', 'await this.env.sleep(500);'],
    ],
  ],
  [['this.env.lead(', ['if (this.env.now() >= deadline) return;', 'this.env.lead(']]],
];

export const onZooKeeper: Edit[][] = [
  [
    ['the same one again', ['the same one again', '  this.campaign();']],
    [
      'async look() {}',
      [
        'async look() {',
        '  const { election } = this.environment;',
        "  await this.zk.create(election, '', 'PERSISTENT').catch((error) => {",
        "    if (codeOf(error) !== 'NODE_EXISTS') throw error;",
        '  }); // The queue is there.',
        '}',
      ],
    ],
  ],
  [
    ['await this.zk.create', ['if (!this.path) {', 'await this.zk.create']],
    [
      '// The queue is there.',
      ['', "this.path = await this.zk.create(`${election}/n-`, '', 'EPHEMERAL_SEQUENTIAL');", '} // It has joined.'],
    ],
  ],
  [
    [
      '// It has joined.',
      [
        '',
        'const queue = await this.zk.getChildren(election);',
        'queue.sort((a, b) => numberOf(a) - numberOf(b));',
        'const place = queue.findIndex((name) => this.path.endsWith(name));',
        'if (place === 0) return this.environment.lead(numberOf(this.path));',
      ],
    ],
  ],
  [
    [
      'async stop() {}',
      ['async stop() {', '  this.environment.follow();', '  await this.zk.close().catch(() => {});', '}'],
    ],
  ],
  [
    [
      'lead(numberOf(this.path));',
      ['lead(numberOf(this.path));', 'await this.zk.exists(`${election}/${queue[place - 1]}`, () => this.campaign());'],
    ],
  ],
  [
    ['async stop() {', ['async stop() {', '  this.stopped = true;']],
    ['this.path = await', ['if (this.stopped) return;', 'this.path = await']],
    ['const queue', ['if (this.stopped) return;', 'const queue']],
    ['queue.sort', ['if (this.stopped) return;', 'queue.sort']],
  ],
  [
    ['await this.zk.exists', 'const ahead = await this.zk.exists'],
    ['() => this.campaign());', ['() => this.campaign());', 'if (!ahead && !this.stopped) return this.look();']],
  ],
  [['reconnects by itself', ['reconnects by itself', '  this.environment.follow();']]],
  [['is finished', ['is finished', '  this.path = undefined;', '  this.connect();']]],
  [
    ['/n-`', '/${this.zk.sessionId}-`'],
    [
      'this.path = await',
      [
        'const names = await this.zk.getChildren(election);',
        'if (this.stopped) return;',
        'const mine = names.find((name) => name.startsWith(this.zk.sessionId));',
        'this.path = mine ? `${election}/${mine}` : await',
      ],
    ],
  ],
];
