/** Mutants with mistakes that are typical of Python. The slow run judges the first. */
import { mutants } from '#content/testing/mutants.ts';

const revoke = ['with suppress(EtcdError):', '    await self.env.etcd.lease_revoke(lease.id)'];

export default mutants({
  'revokes-in-a-forgotten-task': {
    of: 'session-task.py',
    killedBy: 'handles-errors',
    bug: 'It gives the revoke to a task, whose error the `suppress` around `create_task` cannot catch.',
    edits: [[revoke, ['with suppress(EtcdError):', '    asyncio.create_task(self.env.etcd.lease_revoke(lease.id))']]],
  },
  'revoke-without-await': {
    of: 'session-task.py',
    killedBy: 'hands-over',
    bug: 'The revoke lacks `await`, so it is never sent.',
    edits: [[revoke, ['with suppress(EtcdError):', '    self.env.etcd.lease_revoke(lease.id)']]],
  },
  'swallows-cancellation': {
    of: 'session-task.py',
    killedBy: 'stops',
    bug: 'A bare `except` also catches the `CancelledError` by which `stop` ends the campaign.',
    edits: [['except* EtcdError, TimeoutError:', 'except:']],
  },
});
