/** The world's clients in an execution of payments: one server, with its own module instance, per request. */
import type { Log } from '#grader/kit/world/log.ts';
import { Crash, type Subject } from '#grader/kit/world/subject.ts';
import type { Turn } from '#grader/sim/service/history.ts';
import { placeOf } from '../book-entries.ts';
import { withKeyChosen } from '../clashing-keys.ts';
import type { Call, Run } from '../runs.ts';
import { callMsMax, type RequestPlan } from '../schedule.ts';
import type { Outcome } from '../store-service.ts';
import { type Invocation, limitOf, type Pending, pendingCall } from './agenda.ts';
import type { BackEnd } from './back-end.ts';
import { isPoll } from './event-log.ts';
import { errorOf, listen, requestOf } from './crossing.ts';
import { carryOut, type PlayContext, troubleWith } from './carry-out.ts';
import { durationOf, isHurried, isTimed } from './durations.ts';
import { type Asked, environmentFor } from './environment.ts';

const counted = { store: 'Store calls', charge: 'Charges asked for', sleep: 'Sleeps' };

export class Servers {
  /** By request. */
  readonly invocations: Invocation[] = [];
  pending: Pending[] = [];
  readonly #context: PlayContext;
  readonly #subject: Subject;
  readonly #log: Log;

  constructor(context: PlayContext, subject: Subject, log: Log) {
    this.#context = context;
    this.#subject = subject;
    this.#log = log;
  }

  start(plan: RequestPlan): void {
    const { world, books } = this.#context;
    const run = books.arrival(withKeyChosen(plan, books.history.runs));
    const process = world.start(run.index, () => process.tell(() => this.#handle(invocation)));
    const invocation: Invocation = { process, run, said: null };
    this.invocations.push(invocation);
    this.#log.event(1, run.index, world.now);
    this.#log.reached('Requests handled');
  }

  /** Carries out a pending call, and says whether its handler runs again. */
  step(next: Pending): 'resumes' | 'waits' | 'dies' {
    const context = this.#context;
    const { world, books } = context;
    const { call, asked } = next;
    const { process, run, environment } = this.invocations[call.request]!;
    if (this.pending.at(-1) === next) this.pending.pop();
    else this.pending.splice(this.pending.indexOf(next), 1);
    const killed = troubleWith(context, call, 'killed');
    if (killed) {
      if (killed.applied) carryOut(context, call);
      this.#close(run);
      this.#subject.release(environment!);
      books.kill(run, call, !killed.applied);
      this.#log.event(3, call.request, world.now);
      this.#log.reached('Handlers killed');
      return 'dies';
    }
    const outcome = next.outcome ?? this.#carryOut(next);
    if (!outcome) return 'waits';
    books.settled(call, outcome);
    this.#log.event(2, call.request, world.now, outcome.kind === 'answered' ? 1 : 0);
    this.#log.reached(counted[placeOf(call)]);
    const settle = (): void => {
      if (outcome.kind === 'answered') asked.resolve(outcome.json && JSON.parse(outcome.json));
      else if (!isAbandoned(call, run)) asked.reject(errorOf(outcome, context.store));
    };
    process.receive({ cause: 'message', handle: () => process.tell(settle) });
    return 'resumes';
  }

  afterTurn({ life, printed, glimpse, at }: Turn<BackEnd>): void {
    const { books } = this.#context;
    const { run, said } = this.invocations[life.client]!;
    if (printed !== '') books.printed(run, printed);
    if (glimpse) books.glimpsed(run, glimpse);
    if (!said || run.end.kind !== 'unanswered') return;
    books.end(run, said);
    this.#log.event(4, run.index, at, said.kind === 'answered' ? said.response.status : 0);
  }

  /** Ends the handlers whose time is up. A hurried one may only be late because of that, so its server dies instead. */
  giveUpOnTheLate(): void {
    const { world, books } = this.#context;
    for (const invocation of this.invocations) {
      const { process, run } = invocation;
      if (process.condition === 'down' || limitOf(invocation) > world.now) continue;
      const awaited = this.pending.find(({ call }) => call.request === run.index)?.call;
      this.#close(run);
      if (run.end.kind !== 'unanswered') continue;
      if (awaited && !isTimed(run, this.#context) && isHurried(run, this.#context))
        books.kill(run, awaited, awaited.effectIn === null);
      else books.end(run, { kind: 'unanswered' });
    }
  }

  #handle(invocation: Invocation): void {
    const subject = this.#subject;
    const { process, run } = invocation;
    try {
      const handlePayment = subject.load().handlePayment as (request: unknown, environment: unknown) => unknown;
      subject.origins?.set(run, handlePayment);
      subject.inspector?.runs(handlePayment);
      const environment = environmentFor(process, run, this.#context.store, (asked) => this.#issue(run, asked));
      invocation.environment = environment;
      const returned = subject.touch(() => handlePayment(requestOf(run.plan), environment));
      listen(subject, returned, invocation);
    } catch (error) {
      if (!(error instanceof Crash)) throw error;
      invocation.said = { kind: 'rejected', error: error.message };
    }
  }

  #issue(run: Run, asked: Asked): void {
    const { origins } = this.#subject;
    const call = this.#context.books.issue(run, asked.name, asked.args, this.pending);
    origins?.set(call, origins.get(asked));
    this.pending.push(pendingCall(asked, call, call.issuedAt + durationOf(call, run, this.#context)));
  }

  /** Returns the call's outcome, or null if its handler does not hear it yet. */
  #carryOut(next: Pending): Outcome | null {
    const { call } = next;
    const late = troubleWith(this.#context, call, 'late-answer');
    if (late) call.slowed = call.isAnsweredLate = true;
    const outcome = carryOut(this.#context, call);
    if (outcome.kind === 'misused') return outcome;
    if (this.#sendsAgain(next)) return null;
    if (!late) return outcome;
    this.pending.push({ ...next, outcome, dueAt: Math.min(call.effectAt! + late.ms, next.issuedAt! + callMsMax - 1) });
    this.#log.reached('Late answers');
    return null;
  }

  /** Whether the client library misses this write's answer, and repeats it within the call's time limit. */
  #sendsAgain({ call: first, asked }: Pending): boolean {
    const trouble = !isPoll(first) && troubleWith(this.#context, first, 'sent-twice');
    if (!trouble || first.faulted || first.repeats) return false;
    const call = this.#context.books.repeat(first);
    this.#subject.origins?.set(call, this.#subject.origins.get(asked));
    this.pending.push(pendingCall(asked, call, Math.min(call.issuedAt + trouble.ms, first.issuedAt + callMsMax - 1)));
    this.#log.event(5, call.request, call.issuedAt);
    this.#log.reached('Writes sent twice');
    return true;
  }

  #close({ index }: Run): void {
    this.#context.world.crash(index);
    this.pending = this.pending.filter(({ call }) => call.request !== index);
  }
}

/**
 * A rule already reports a handler that responds before its last write has settled. If that call then rejected, the
 * abandoned promise would end the job with a less helpful error.
 */
const isAbandoned = ({ verb }: Call, run: Run): boolean =>
  run.end.kind === 'answered' && !run.storeFailedInTime && (verb === 'write' || verb === 'remove');
