/** Mutants that stop or let go wrongly. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

const revoke = 'if (this.lease) await this.env.etcd.leaseRevoke(this.lease).catch(() => {});';

export default mutants({
  'releases-then-steps-down': {
    of: 'polling.js',
    killedBy: 'follows-before-it-lets-go',
    bug: 'It revokes its lease first, and steps down only when that is answered.',
    edits: [
      [
        ['this.stepDown();', revoke],
        [revoke, 'this.stepDown();'],
      ],
    ],
  },
  'leaves-its-key-to-expire': {
    of: 'polling.js',
    killedBy: 'hands-over',
    bug: 'It steps down, but leaves its key to run out with the lease.',
    edits: [[revoke, '']],
  },
  'only-the-leader-lets-go': {
    of: 'ticker.ts',
    killedBy: 'stops',
    bug: 'A candidate that is stopped while it waits leaves its key in the line.',
    edits: [['if (this.lease) await', 'if (this.lease && this.token !== undefined) await']],
  },
  'wins-after-stop': {
    of: 'polling.js',
    killedBy: 'leads-with-a-claim',
    bug: 'It leads on a winning answer that comes after `stop` has revoked the lease.',
    edits: [['if (!succeeded || this.stopped) return;', 'if (!succeeded) return;']],
  },
  'campaigns-after-stop': {
    of: 'one-key.ts',
    killedBy: 'stops',
    bug: 'A grant that is answered after `stop` opens a session all the same.',
    edits: [['if (this.stopped) return;', '']],
  },
  'renews-after-stop': {
    of: 'queue.ts',
    killedBy: 'stops',
    bug: 'The timer that renews the lease fires once more after the lease was given up.',
    edits: [[['if (over) return;', 'env.setTimer(ttlMs / 3, renew);'], 'if (!over) env.setTimer(ttlMs / 3, renew);']],
  },
  'stop-insists-on-the-revoke': {
    of: 'ticker.ts',
    killedBy: 'stops',
    bug: '`stop` tries to revoke until etcd answers, so it never settles while the node is cut off.',
    edits: [
      [
        revoke,
        [
          'while (this.lease) {',
          '  try {',
          '    return await this.env.etcd.leaseRevoke(this.lease);',
          '  } catch (error) {',
          "    if ((error as { code: string }).code === 'LEASE_NOT_FOUND') return;",
          '    await this.env.sleep(ROUND_MS);',
          '  }',
          '}',
        ],
      ],
    ],
  },
  'failed-resign-is-forgotten': {
    of: 'queue.ts',
    killedBy: 'no-litter',
    bug: 'It stops renewing a lease only once the revoke has succeeded, so a failed one leaves a key in line for good.',
    edits: [
      ['lease?.end();', 'if (this.stopped) lease?.end();'],
      ['leaseRevoke(lease.id).catch(() => {});', 'leaseRevoke(lease.id).then(lease.end, () => {});'],
    ],
  },
  'key-left-after-a-failed-wait': {
    of: 'queue.ts',
    killedBy: 'no-litter',
    bug: 'When its watch is cancelled it joins the line again, and leaves its first key there, still renewed.',
    edits: [
      ['await lease.guard(changed);', 'return !((await lease.guard(changed)) as { canceled: boolean }).canceled;'],
      ['revision: number, lease: Lease): Promise<void>', 'revision: number, lease: Lease): Promise<boolean>'],
      [
        'await this.waitFor(line[place - 1], revision, lease);',
        'if (!(await this.waitFor(line[place - 1], revision, lease))) return this.serve();',
      ],
    ],
  },
  'late-release-hits-its-next-key': {
    of: 'mirror.ts',
    killedBy: 'follows-before-it-lets-go',
    bug: 'It releases the key if the value is its id, and bids again while that call may still be in flight.',
    edits: [["target: 'lease', result: '=', value: bid.lease", "target: 'value', result: '=', value: this.env.id"]],
  },
  'back-off-survives-stop': {
    of: 'mirror.ts',
    killedBy: 'stops',
    bug: 'After a failed read it waits and reads again, even if it has stopped meanwhile.',
    edits: [
      ['() => this.later(() => this.read()),', '() => this.stopped || this.env.setTimer(200, () => this.read()),'],
    ],
  },
  'stop-waits-only-a-moment': {
    of: 'polling.js',
    killedBy: 'stops',
    bug: 'Its stop gives a win that is under way 200 ms to arrive, and a slower one still makes it leader.',
    edits: [
      ['!succeeded || this.stopped', '!succeeded'],
      ['this.stopped = true;', ['this.stopped = true;', 'await this.env.sleep(200);']],
    ],
  },
});
