/**
 * The judge's side of the isolate. One function crosses the wall: it takes a command and returns a string of the judge's own making, so that
 * nothing of the guest's is ever copied out, and nothing that a microtask changes later can matter.
 */
import type { Guest, JudgeSession, LocatedRemark, Suite } from '../../../contract/judge-session.ts';
import { goOn, type RealmCommand, type RealmReply, waiting } from '../realm-protocol.ts';
import { furnish } from './furnish.ts';
import { createGuest, createWarmGuest, textsOf, wrongKind, type GuestModule } from './guest.ts';
import { harden } from './harden.ts';
import type { OwnRealm } from './own-realm.ts';

/** A submission comes as a module of this realm or, in a warm isolate, with a realm of its own. */
type Submission = GuestModule | OwnRealm;

/** Hardens this realm for good and returns the entry function. Call it once, last, after every module of the judge has been evaluated. */
export function openRealm(suite: Suite): (command: string, submission?: Submission) => string {
  const { allocation, output, errors, platform, world } = furnish(suite.instead);
  harden();

  let guest: Guest | undefined;
  let session: JudgeSession | undefined;
  let alarm: OwnRealm['alarm'] | undefined;

  const remarks = (): LocatedRemark[] => [
    ...platform.remarks(),
    ...(guest?.promising && suite.promises ? [{ message: suite.promises }] : []),
  ];

  /** Yields where the guest's microtasks have to run. */
  function* answer(command: RealmCommand, submission: Submission | undefined): Generator<void, RealmReply> {
    switch (command.kind) {
      case 'describe':
        return {
          kind: 'described',
          exports: suite.exports,
          invariants: [...suite.invariants],
          reusable: suite.reset !== undefined,
        };
      case 'open': {
        output.keep(command.consoleUnits);
        suite.reset?.();
        session = undefined;
        alarm = typeof submission === 'object' ? submission.alarm : undefined;
        guest =
          typeof submission === 'object'
            ? createWarmGuest(submission)
            : createGuest(submission!, world, output, errors);
        guest.reseed(command.seed);
        const exports = guest.instantiate();
        const complaint = wrongKind(exports, suite.exports);
        if (complaint) return { kind: 'unfit', message: complaint };
        // What this first instance printed is printed again by every other.
        output.keep(command.consoleUnits);
        return { kind: 'opened', texts: textsOf(exports, suite.exports) };
      }
      case 'explore': {
        session ??= suite.open(guest!, { seed: command.seed, schedules: command.schedules });
        const { schedules, finished } = session.exploring
          ? yield* session.exploring(command.count)
          : session.explore(command.count);
        return { kind: 'explored', schedules, finished };
      }
      case 'conclude':
        return {
          kind: 'concluded',
          result: session!.concluding ? yield* session!.concluding() : session!.conclude(),
          remarks: remarks(),
        };
      case 'run':
        return {
          kind: 'ran',
          result: suite.running
            ? yield* suite.running(guest!, { seed: command.seed })
            : suite.run(guest!, { seed: command.seed }),
          remarks: remarks(),
        };
      case 'console':
        return { kind: 'printed', text: output.text() };
    }
  }

  let work: Generator<void, RealmReply> | undefined;
  return (command, submission) => {
    let reply: RealmReply;
    try {
      if (command !== goOn) work = answer(JSON.parse(command) as RealmCommand, submission);
      const step = work!.next();
      if (!step.done && !allocation.failed()) return waiting;
      reply = step.done ? step.value : { kind: 'starved' };
    } catch (thrown) {
      reply = { kind: 'crashed', ...errors.describe(thrown) };
    }
    if (allocation.failed() && reply.kind !== 'printed') reply = { kind: 'starved' };
    // A session may overlook a crash, as it does after a broken rule. A warm isolate must not.
    if (alarm?.threw) reply = { kind: 'crashed', error: 'Thrown in a warm isolate' };
    return JSON.stringify(reply);
  };
}
