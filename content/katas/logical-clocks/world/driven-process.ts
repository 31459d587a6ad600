/** Wraps one of the program's `Process` objects for the judge. Every method may throw `Crash` or `Malformed`. */
import { requireMethods } from '#grader/kit/world/methods.ts';
import { readCount, readParts } from '#grader/kit/world/reading.ts';
import { Crash, seen, type Subject } from '#grader/kit/world/subject.ts';
import { readStamp, type Stamp } from './stamp.ts';

/** A value that the program returned or received, kept so that the judge can reread it later. */
export interface KeptValue {
  /** Its current value, or null if it is no longer a valid stamp. Throws `Crash`. */
  again(): Stamp | null;
}

interface Sent extends Answer {
  addressed: { from: number; to: number };
}

interface Answer {
  stamp: Stamp;
  kept: KeptValue;
}

export interface DrivenProcess {
  /** For the subject's inspector. */
  acting: object;
  clock(): Stamp;
  localEvent(): Answer;
  send(to: number): Sent;
  /** Each call gets its own copy of `message`. */
  receive(message: Stamp & { from: number; to: number }): Answer & { message: KeptValue };
}

const methods = ['localEvent', 'send', 'receive'];

/**
 * Creates a process in its own module instance, so that two processes share nothing, not even module variables.
 * `subject.origins` maps the subject itself to the function that ran last.
 */
export function driveProcess(subject: Subject, id: number, processes: number): DrivenProcess {
  type Program = Record<'localEvent' | 'send' | 'receive', (argument?: unknown) => unknown>;
  const { Process } = readParts(subject, 'the module', subject.load(), ['Process']);
  if (typeof Process !== 'function') throw new Crash('Process is not a class');
  const process = subject.call(
    'new Process()',
    () => new (Process as new (...all: number[]) => Program)(id, processes),
  ) as Program;

  requireMethods(subject, 'Process', process, methods);
  const call = (name: string, action: () => unknown): unknown => {
    try {
      return subject.call(name, action);
    } catch (crash) {
      // An error without a line may come from our own call of a method that a field has hidden since.
      if (crash instanceof Crash && crash.line === undefined) requireMethods(subject, 'Process', process, methods);
      throw crash;
    }
  };

  subject.origins?.set(subject, Process);
  const acting = seen(subject, subject, process, methods);
  const read = (what: string, value: unknown) => readStamp(subject, what, value, processes);
  const keep = (value: unknown): KeptValue => ({ again: () => rereadStamp(subject, value, processes) });
  const answer = (value: unknown, what: string): Answer => ({ stamp: read(what, value), kept: keep(value) });

  return {
    acting,
    clock: () => read('the process', process),
    localEvent: () =>
      answer(
        call('localEvent()', () => acting.localEvent()),
        'its answer',
      ),
    send(to) {
      const message = call('send()', () => acting.send(to));
      const stamped = answer(message, 'its answer');
      const ends = readParts(subject, 'its answer', message, ['from', 'to']);
      return { ...stamped, addressed: { from: readCount('`from`', ends.from), to: readCount('`to`', ends.to) } };
    },
    receive({ from, to, lamport, vector }) {
      const message = subject.handOver({ from, to, lamport, vector: [...vector] });
      const answered = call('receive()', () => acting.receive(message));
      return { ...answer(answered, 'its answer'), message: keepMessage(subject, message, { from, to }, processes) };
    },
  };
}

function rereadStamp(subject: Subject, value: unknown, processes: number): Stamp | null {
  try {
    return readStamp(subject, 'it', value, processes);
  } catch (error) {
    if (error instanceof Crash) throw error;
    return null;
  }
}

/** Keeps a message that the program received. It rereads as null if its sender or receiver has changed. */
function keepMessage(
  subject: Subject,
  message: unknown,
  { from, to }: Sent['addressed'],
  processes: number,
): KeptValue {
  return {
    again() {
      const ends = readParts(subject, 'it', message, ['from', 'to']);
      return ends.from === from && ends.to === to ? rereadStamp(subject, message, processes) : null;
    },
  };
}
