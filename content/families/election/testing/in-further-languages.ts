/** What a learner writes in Python and in Go at each step of the lesson on etcd. */
import type { Edit } from '#content/testing/mutants.ts';

const returnIf = (condition: string): string[] => [`if ${condition}:`, '    return'];

export const inPython: Edit[][] = [
  [
    [
      'as long as is safe."""',
      [
        'as long as is safe."""',
        'env = self.env',
        'lease = await env.etcd.lease_grant(env.ttl)',
        'won = await self.create(env.election, lease.id)',
        ...returnIf('not won.succeeded'),
        'env.lead(1)',
      ],
    ],
  ],
  [
    ['lease = await', ['found = await env.etcd.get(env.election)', ...returnIf('found.kvs'), 'lease = await']],
    [
      'lead(1)',
      [
        'lead(1)',
        'while not self.stopped:',
        '    await asyncio.sleep(env.ttl / 3)',
        '    await env.etcd.lease_keep_alive(lease.id)',
      ],
    ],
  ],
  [
    ['self.stopped = False', ['self.stopped = False', 'self.lease: LeaseId | None = None']],
    ['won = await', ['self.lease = lease.id', 'won = await']],
    ['/ 3)', ['/ 3)', ...returnIf('self.stopped')]],
    [
      'self.stopped = True',
      [
        'self.stopped = True',
        'self.env.follow()',
        'try:',
        '    await self.env.etcd.lease_revoke(self.lease)',
        'except EtcdError:',
        '    pass',
      ],
    ],
  ],
  [['lead(1)', 'lead(won.revision)']],
  [
    ['found.kvs', 'found.kvs or self.stopped'],
    ['won = await', [...returnIf('self.stopped'), 'won = await']],
    ['not won.succeeded', 'not won.succeeded or self.stopped'],
    ['self.env.follow()', ['self.env.follow()', ...returnIf('self.lease is None')]],
  ],
  [
    ['self.stopped = False', ['self.stopped = False', 'self.timer: int | None = None']],
    ['lease = await', ['deadline = env.now() + env.ttl * 1000', 'lease = await']],
    ['lead(won.revision)', ['lead(won.revision)', 'self.follow_at(deadline)']],
    [
      'await env.etcd.lease_keep_alive(lease.id)',
      [
        'sent_at = env.now()',
        'renewed = await env.etcd.lease_keep_alive(lease.id)',
        'if renewed.ttl > 0:',
        '    deadline = sent_at + renewed.ttl * 1000',
        '    self.follow_at(deadline)',
      ],
    ],
    [
      'async def stop',
      [
        'def follow_at(self, deadline: float) -> None:',
        '    self.env.clear_timer(self.timer)',
        '    self.timer = self.env.set_timer(deadline - self.env.now(), self.env.follow)',
        '',
        'async def stop',
      ],
    ],
  ],
  [
    ['if renewed.ttl > 0:', [...returnIf('renewed.ttl == 0 or env.now() >= deadline'), 'else:']],
    ['await asyncio.sleep(0.5)', ['self.env.follow()', 'self.env.clear_timer(self.timer)', 'await asyncio.sleep(0.5)']],
  ],
  [['env.lead(', [...returnIf('env.now() >= deadline'), 'env.lead(']]],
];

const leaveIf = (condition: string, how = 'return'): string[] => [`if ${condition} {`, `\t${how}`, '}'];

export const inGo: Edit[][] = [
  [
    [
      'func try(ctx context.Context, env etcd.Env) {',
      [
        'func try(ctx context.Context, env etcd.Env) {',
        'lease, err := env.Etcd.Grant(ctx, env.TTL)',
        ...leaveIf('err != nil'),
        'won, err := create(ctx, env, env.Election, lease.ID)',
        'if err == nil && won.Succeeded {',
        'env.Lead(1)',
        '}',
      ],
    ],
  ],
  [
    [
      'lease, err :=',
      [
        'found, err := env.Etcd.Get(ctx, env.Election)',
        ...leaveIf('err != nil || len(found.Kvs) > 0'),
        'lease, err :=',
      ],
    ],
    [
      'env.Lead(1)',
      [
        'env.Lead(1)',
        'ttl := time.Duration(env.TTL) * time.Second',
        'for {',
        'sleep(ctx, ttl/3)',
        '_, err := env.Etcd.KeepAliveOnce(ctx, lease.ID)',
        ...leaveIf('err != nil', 'break'),
        '} // The loop has ended.',
      ],
    ],
  ],
  [
    ['// The loop has ended.', ['', 'letGo(ctx, env, lease.ID)']],
    [
      '// create creates',
      [
        'func letGo(ctx context.Context, env etcd.Env, id etcd.LeaseID) {',
        'env.Follow()',
        'ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 5*time.Second)',
        'defer cancel()',
        'env.Etcd.Revoke(ctx, id)',
        '}',
        '',
        '// create creates',
      ],
    ],
  ],
  [['Lead(1)', 'Lead(won.Revision)']],
  [
    ['letGo(ctx, env, lease.ID)', ''],
    ['won, err :=', ['defer letGo(ctx, env, lease.ID)', 'won, err :=']],
  ],
  [
    ['lease, err :=', ['deadline := time.Now().Add(time.Duration(env.TTL) * time.Second)', 'lease, err :=']],
    ['Lead(won.Revision)', ['Lead(won.Revision)', 'timer := time.AfterFunc(time.Until(deadline), env.Follow)']],
    ['_, err :=', ['sentAt := time.Now()', 'renewed, err :=']],
    [
      'break\n}',
      ['break', '}', 'if renewed.TTL > 0 {', 'deadline = sentAt.Add(ttl)', 'timer.Reset(time.Until(deadline))', '}'],
    ],
  ],
  [
    ['if renewed.TTL > 0 {', ['if renewed.TTL == 0 || !time.Now().Before(deadline) {', 'return', '} else {']],
    ['env.Follow)', ['env.Follow)', 'defer timer.Stop()']],
  ],
  [['&& won.Succeeded', '&& won.Succeeded && time.Now().Before(deadline)']],
];
