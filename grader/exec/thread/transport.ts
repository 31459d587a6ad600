/** The transport to a program that speaks JSON lines. One process hosts all lives, and each event names its own. */
import type { Collapse, Frame, Listener, Transport, Value } from '#contract/judge/program-protocol.ts';
import { unknownCall } from '#grader/facade/life.ts';
import { frameIn, linesMax, questions, Troubled } from '../protocol.ts';
import type { Transcript } from './transcript.ts';
import type { Wire } from './wire.ts';

export interface LineTransport extends Transport {
  /** Throws what made it collapse, or if the program has written more than the judge asked for. */
  finish(): void;
}

const unknown = unknownCall().message;
const jsonStrings = /"[^"\\]*(?:\\.[^"\\]*)*"/g;

export const endOf = (life: number): string => `["end",${life}]\n`;

export function createTransport(wire: Wire, transcript: Transcript): LineTransport {
  /** Numbers begin again with each execution, so that a schedule always has the same lines. */
  let lives = 0;
  const alive = new Map<number, Listener>();
  /** `end` has no answer, so it travels with the next event. */
  let ends = '';
  let failure: { thrown: unknown } | undefined;

  const end = (life: number): void => {
    alive.delete(life);
    ends += endOf(life);
  };

  /** Returns the first error of the listener's. The program cannot know of it, so the event goes on to its end. */
  function exchange(life: number, [name, ...values]: Frame, listener: Listener): { thrown: unknown } | undefined {
    const event = JSON.stringify([name, life, ...values]);
    wire.refuseExtra();
    wire.expect(event);
    wire.write(`${ends}${event}\n`);
    ends = '';
    transcript.add(life, 'event', event);
    let error: { thrown: unknown } | undefined;
    for (let lines = 1; ; lines++) {
      const line = wire.read();
      const call = frameIn(line);
      if (!call) throw new Troubled({ kind: 'not-a-frame', event, line });
      if (line.includes('{') && line.replace(jsonStrings, '').includes('{'))
        throw new Troubled({ kind: 'object', event, line });
      if (lines > linesMax) throw new Troubled({ kind: 'endless', event, line });
      if (call[0] !== 'print') transcript.add(life, 'call', line);

      const isQuestion = questions.includes(call[0]);
      let answer: Value | undefined;
      try {
        if (!error || isQuestion) answer = listener(call);
      } catch (thrown) {
        const { message, advice } = thrown as ReturnType<typeof unknownCall>;
        if (isQuestion || message === unknown) throw new Troubled({ kind: 'unknown-call', event, line, advice });
        error = { thrown };
      }
      if (call[0] === 'done' || call[0] === 'failed') return error;
      if (!isQuestion) continue;
      const answered = JSON.stringify(['answer', answer]);
      wire.write(`${answered}\n`);
      transcript.add(life, 'answer', answered);
    }
  }

  return {
    load: () => undefined,
    open(listener) {
      const life = lives++;
      alive.set(life, listener);
      return {
        turn(event) {
          if (alive.get(life) !== listener) throw new Error('This life has ended');
          let error = failure;
          try {
            error ??= exchange(life, event, listener);
          } catch (thrown) {
            error = failure = { thrown };
            if (!(thrown instanceof Troubled && thrown.trouble.kind === 'extra')) transcript.dropPage();
          }
          if (error) throw error.thrown;
        },
        close: () => void (alive.get(life) === listener && end(life)),
      };
    },
    restart() {
      for (const life of alive.keys()) end(life);
      lives = 0;
      if (!failure) transcript.turnPage();
    },
    // It only stops the realm. The main thread words the trouble, because it knows how the process ended.
    collapse: (): Collapse | undefined => failure && { kind: 'crashed', error: '' },
    // That needs a new process: see steadiness.ts.
    findSharing: () => undefined,
    finish() {
      if (failure) throw failure.thrown;
      wire.refuseLate();
    },
  };
}
