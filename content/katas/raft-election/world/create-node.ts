import { Crash, type Subject } from '#grader/kit/world/subject.ts';
import type { Instance } from '#grader/sim/world/schedule.ts';
import type { RaftMessage } from './protocol.ts';

/**
 * Constructs the submission's node from a fresh module instance. Throws a `Crash` if that fails or a handler is
 * missing. It runs for every start and restart, so it has its own `try` and allocates no closures for `touch`.
 */
export function createNode(subject: Subject, environment: object): Instance<RaftMessage> {
  const make = subject.load()['Node'] as new (environment: object) => Instance<RaftMessage>;
  let made: Instance<RaftMessage>;
  let start: unknown;
  try {
    made = new make(environment);
    start = made.start;
  } catch (thrown) {
    throw subject.crash(thrown);
  }
  if (typeof start !== 'function') throw new Crash('Node has no start() method');
  let receive: unknown;
  try {
    receive = made.receive;
  } catch (thrown) {
    throw subject.crash(thrown);
  }
  if (typeof receive !== 'function') throw new Crash('Node has no receive() method');
  return made;
}
