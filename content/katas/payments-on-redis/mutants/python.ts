/** Mutants that are typical of Python: one bug each, with the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

const of = 'claim-or-withdraw.py';

export default mutants({
  'built-in-hash': {
    of,
    killedBy: 'same-body-is-the-same-request',
    bug: 'Takes Python’s own hash for the fingerprint, although each process salts it.',
    edits: [['environment.hash(request.body)', 'str(hash(json.dumps(request.body, sort_keys=True)))']],
  },
  'release-without-await': {
    of,
    killedBy: 'transient-failure-stored-or-released',
    bug: 'The release after a failed charge is never awaited, so it does nothing.',
    edits: [['await release(redis, key, claim)\n', 'release(redis, key, claim)\n']],
  },
  'built-in-connection-error': {
    of,
    killedBy: 'never-rejects',
    bug: 'Catches Python’s own ConnectionError, which is not the client’s.',
    edits: [['except RedisError:', 'except ConnectionError:']],
  },
});
