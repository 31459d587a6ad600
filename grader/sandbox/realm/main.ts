/**
 * The judge's side of the isolate. Only one function crosses the wall: it takes a command and returns a string that the
 * judge built. So none of the program's values is ever copied out, and a later microtask cannot change the reply.
 */
import { type AskSuite, KataError } from '#contract/judge/suite-link.ts';
import type { Game, Steered } from '#contract/game/steering.ts';
import type {
  CrashSite,
  Program,
  JudgeSession,
  LocatedRemark,
  Missed,
  RunResult,
  SessionResult,
  Suite,
} from '#contract/judge/judge-session.ts';
import type { Facade, Transport } from '#contract/judge/program-protocol.ts';
import type { Exhausted, Outcome } from '../outcome.ts';
import { goOn, pulsePlaces, type RealmCommand, type RealmReply, rejected, waiting } from '../realm-protocol.ts';
import { installGlobals } from './install-globals.ts';
import { harden } from './harden.ts';
import type { OwnRealm, ProgramModule } from './own-realm.ts';
import { createProgram, createWarmProgram, textsOf, wrongKind } from './program.ts';

/** A submission comes as a module of this realm, with a realm of its own in a warm isolate, or behind a transport. */
type Submission = ProgramModule | OwnRealm | Transport;

/** A whole suite, or in a browser only its public world, which a person may be able to steer. */
export type Playable = Pick<Suite, 'exports' | 'run'> &
  Partial<Suite> & { steering?(program: Program, game: Game): Generator<void, Steered> };

const changesMax = 3;

/** Whether the suite refused to replay a schedule: see `Suite.open`. */
const isRefusal = (thrown: unknown): thrown is Error =>
  Error.isError(thrown) && thrown.message.startsWith('Cannot replay: ');

/** Has the suite yield after each event, so that a long schedule is never taken for an endless step. */
function stepwise(program: Program): Program {
  const microtasks = program.microtasks!;
  const run = (): false => {
    microtasks.run();
    return false;
  };
  return { ...program, microtasks: { ...microtasks, run } };
}

/**
 * Hardens this realm permanently and returns the entry function. Call it once, after all of the judge's modules have
 * been evaluated. Only a browser, whose global object differs, passes its own `seal`.
 */
export function openRealm(
  suite: Playable,
  facade?: Facade,
  seal = harden,
): (command?: string, submission?: Submission, counter?: SharedArrayBuffer, checker?: () => void) => string {
  const { allocation, output, errors, platform, world } = installGlobals(suite.instead);
  seal();

  let program: Program | undefined;
  let transport: Transport | undefined;
  let session: JudgeSession | undefined;
  /** Executions and events so far: see child/pulse.ts. A warm isolate has none, because its limits decide nothing. */
  let pulse: Float64Array | undefined;
  let checkPulse: (() => void) | undefined;
  let memoryMib = 0;
  let hasRoom = false;
  let alarm: OwnRealm['alarm'] | undefined;

  let escaped: CrashSite | undefined;

  const changes: LocatedRemark[] = [];
  const noteChange = (message: string): void => {
    if (changes.length === changesMax || changes.some((one) => one.message === message)) return;
    changes.push({ message, ...program!.locate(new program!.Error()) });
  };

  const remarks = (): LocatedRemark[] => [
    ...changes,
    ...platform.remarks(),
    ...(transport?.remarks?.() ?? []),
    ...(program?.promising && suite.promises ? [{ message: suite.promises }] : []),
  ];

  /** A crash's own text explains a missing facility, so its verdict lists only the changes. */
  const withRemarks = (result: SessionResult | RunResult): Outcome => ({
    ...result,
    ...(result.kind === 'crashed' && changes.length > 0 && { changes }),
    remarks: remarks(),
  });

  const missed = (): Missed[] => transport?.missed?.() ?? platform.missed();

  const countExecution = (): void => {
    if (pulse) pulse[pulsePlaces.executions]! += 1;
  };

  const countReplay = (): void => {
    countExecution();
    checkPulse?.();
  };

  /** Only a folder kata blocks the pulse's timer, and the call would cost the others a change of threads. */
  const checkBlockedPulse = (): void => {
    if (suite.link) checkPulse?.();
  };

  const noteRecords = (bytes: number): void => {
    const mib = Math.floor((bytes + (transport?.recordedBytes?.() ?? 0)) / 2 ** 20);
    if (!pulse || mib <= pulse[pulsePlaces.recordsMib]!) return;
    pulse[pulsePlaces.recordsMib] = mib;
    checkPulse?.();
  };

  /** Every execution begins with `reseed`, those that shrink a counterexample too. */
  const counting = (counted: Program): Program => ({
    ...counted,
    instantiate: () => platform.loading(() => counted.instantiate()),
    missed,
    noteChange,
    setDecoy: platform.setDecoy,
    hasReadDate: platform.wasAskedForTime,
    moveDate: world.moveDate,
    escaped() {
      const site = escaped;
      escaped = undefined;
      if (site) return { error: site.error, thrown: errors.standIn(site) };
      const behindFacade = counted.escaped?.();
      if (behindFacade && !suite.hearsRejections) throw behindFacade.thrown;
      return behindFacade;
    },
    reseed(seed) {
      escaped = undefined;
      countExecution();
      checkBlockedPulse();
      platform.restart();
      counted.reseed(seed);
    },
    earn(events) {
      if (pulse) pulse[pulsePlaces.events]! += events;
      checkBlockedPulse();
    },
    records: { note: noteRecords, hasBudget: hasRoom },
  });

  /** Waits for the entry function to pass it on. */
  let provisional: RealmReply | undefined;

  function* keep(result: SessionResult): Generator<void, void> {
    provisional = { kind: 'provisional', outcome: withRemarks(result) };
    yield;
  }

  /** Yields whenever the program's microtasks must run, or a provisional verdict must get out. */
  function* answer(
    command: Exclude<RealmCommand, { kind: 'resume' }>,
    submission: Submission | undefined,
  ): Generator<void, RealmReply> {
    switch (command.kind) {
      case 'link':
        suite.link!(submission as unknown as AskSuite);
        return yield* answer({ kind: 'describe' }, undefined);
      case 'describe':
        return {
          kind: 'described',
          exports: suite.exports,
          rules: [...suite.rules!],
          reusable: suite.reset !== undefined,
        };
      case 'open': {
        memoryMib = command.memoryMib;
        hasRoom = command.hasRoom ?? false;
        output.keep(command.consoleUnits);
        // A browser opens one program after another in the same realm.
        if (typeof submission === 'function') for (const noted of [platform, allocation]) noted.forget();
        suite.reset?.();
        session = undefined;
        alarm = undefined;
        changes.length = 0;
        if (typeof submission === 'function') program = counting(createProgram(submission, world, output, errors));
        else if ('alarm' in submission!) {
          program = { ...createWarmProgram(submission), noteChange };
          alarm = submission.alarm;
        } else {
          transport = submission!;
          const refusal = transport.load(suite.exports);
          if (refusal) return refusal;
          const realm = { ...createProgram(() => ({}), world, output, errors), noteChange };
          const behindFacade = facade!.programOf(transport, realm, command.consoleUnits > 0);
          program = counting(command.stepwise ? stepwise(behindFacade) : behindFacade);
        }
        program.reseed(command.seed);
        const exports = program.instantiate();
        const complaint = wrongKind(exports, suite.exports);
        if (complaint) return { kind: 'unfit', message: complaint };
        // Discard this first instance's output, because every later instance prints it again.
        output.discard();
        return { kind: 'opened', texts: textsOf(exports, suite.exports) };
      }
      case 'explore': {
        const { seed, schedules, budgeted, replay, hitsMax, count } = command;
        try {
          // If a job in a warm isolate ends abruptly, a fresh one starts it again.
          const options = { seed, schedules, budgeted, replay, hitsMax, keep: alarm ? undefined : keep };
          session ??= suite.open!(program!, options);
        } catch (thrown) {
          // `open` runs none of the program's code, so a submission cannot forge this refusal.
          if (replay && isRefusal(thrown)) return { kind: 'unplayable', message: thrown.message };
          throw thrown;
        }
        const explored = session.exploring ? yield* session.exploring(count) : session.explore(count);
        return {
          kind: 'advanced',
          ...explored,
        };
      }
      case 'conclude': {
        const result = session!.concluding ? yield* session!.concluding() : session!.conclude();
        const passed = result.kind === 'explored' && result.violations.every(({ bonus }) => bonus);
        const sharing = passed ? transport?.findSharing(countReplay) : undefined;
        if (sharing !== undefined) return { kind: 'crashed', error: sharing };
        return withRemarks(result);
      }
      case 'check-step':
        return { kind: 'checked', ...(session!.checking ? yield* session!.checking() : { finished: true }) };
      case 'sample-step':
        return { kind: 'sampled', sample: session!.sampling && (yield* session!.sampling()) };
      case 'run': {
        const options = { seed: command.seed };
        const result = suite.running ? yield* suite.running(program!, options) : suite.run(program!, options);
        return withRemarks(result);
      }
      case 'steer':
        return { kind: 'steered', steered: yield* suite.steering!(program!, command.game) };
      case 'missed':
        return { kind: 'missed', missed: missed() };
      case 'console':
        return { kind: 'printed', text: output.text() };
    }
  }

  /** A failed allocation ends the job, even if the program caught the error. */
  const outOfMemory = (): Exhausted => ({ kind: 'exhausted', resource: 'memory', limit: memoryMib });

  let answering: Generator<void, RealmReply> | undefined;
  let isWaiting = false;
  return (command = goOn, submission, counter, checker) => {
    const goesOn = command === goOn || command.startsWith(rejected);
    if (goesOn && command !== goOn) {
      // A rejection that a decoy caused is not the program's fault.
      if (!isWaiting || !(suite.hearsRejections || platform.hasDecoy())) return rejected;
      escaped = JSON.parse(command.slice(rejected.length)) as CrashSite;
    }
    if (counter) pulse = new Float64Array(counter);
    if (checker) checkPulse = checker;
    let reply: RealmReply;
    try {
      const asked = goesOn ? undefined : (JSON.parse(command) as RealmCommand);
      if (asked && asked.kind !== 'resume') answering = answer(asked, submission);
      const step = answering!.next();
      isWaiting = !step.done && !provisional && !allocation.failed() && !transport?.collapse();
      if (isWaiting) return waiting;
      reply = step.done ? step.value : (provisional ?? outOfMemory());
      provisional = undefined;
    } catch (thrown) {
      isWaiting = false;
      if (KataError.is(thrown)) return JSON.stringify({ kind: 'kata-error', ...thrown.site } satisfies RealmReply);
      reply = { kind: 'crashed', ...(transport && program ? program : errors).describe(thrown) };
    }
    if (reply.kind !== 'printed') reply = transport?.collapse() ?? (allocation.failed() ? outOfMemory() : reply);
    // A session may overlook a crash, as it does after a broken rule. A warm isolate must not.
    if (alarm?.threw) reply = { kind: 'crashed', error: 'Thrown in a warm isolate' };
    return JSON.stringify(reply);
  };
}
