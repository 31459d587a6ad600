/** Mutants in Python. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'sorted-without-a-key': {
    of: 'async-listener.py',
    killedBy: 'one-leader',
    bug: 'It sorts whole names, which begin with a session id.',
    edits: [['sorted(await self.children(), key=number_of)', 'sorted(await self.children())']],
  },
  'close-is-not-awaited': {
    of: 'async-listener.py',
    killedBy: 'stops',
    bug: 'It calls close without await, so nothing is sent.',
    edits: [['await self.zk.close()', 'self.zk.close()']],
  },
  'error-in-the-listeners-task': {
    of: 'async-listener.py',
    killedBy: 'handles-errors',
    bug: 'Its listener looks at the queue without catching errors, and nobody awaits that task.',
    edits: [['await self.campaign()', 'await self.look()']],
  },
});
