import { expect, test } from 'vitest';
import {
  type Channel,
  foreignValue,
  type Frame,
  type Listener,
  type Transport,
} from '#contract/judge/program-protocol.ts';
import { inProcessProgram } from '../kit/testing/in-process-program.ts';
import { described } from '../sim/described.ts';
import { defineFacade } from './facade.ts';
import { type Host, unknownCall } from './life.ts';

/** A program that starts quietly, and answers every other event with `reply`. */
function programOf(
  reply: (event: Frame, call: Listener) => void,
  host: Partial<Host> = {},
  more: Partial<Channel> = {},
) {
  const events: Frame[] = [];
  const transport: Transport = {
    load: () => undefined,
    open: (listener) => ({
      turn(event) {
        events.push(event);
        if (event[0] === 'start') listener(['done']);
        else reply(event, listener);
      },
      close: () => undefined,
      ...more,
    }),
    restart: () => undefined,
    collapse: () => undefined,
    findSharing: () => undefined,
  };
  const hear = () => {
    throw unknownCall();
  };
  const facade = defineFacade((launch) => ({
    instantiate: () => ({ poke: () => launch({ now: () => 7, epochMs: 1, hear, ...host }).turn(['poke', 7]) }),
  }));
  const program = facade.programOf(transport, inProcessProgram(''), false);
  const poke = program.instantiate()['poke'] as () => void;
  const crash = () => {
    try {
      return poke();
    } catch (thrown) {
      return program.describe(thrown);
    }
  };
  return { program, events, poke, crash };
}

test('a program’s error keeps its text and line', () => {
  const { crash } = programOf((_, call) => call(['failed', 'KeyError: 3', 12]));
  expect(crash()).toEqual({ error: 'KeyError: 3', line: 12, column: 1 });
});

test.each([[0], [-1], [1.5], ['3'], [null], [[3]]])('the judge ignores %j as a line', (line) => {
  expect(programOf((_, call) => call(['failed', 'Error', line])).crash()).toEqual({ error: 'Error' });
});

test.each<[string, Frame[]]>([
  ['makes an unknown call', [['launch']]],
  ['draws in a kata without randomness', [['random']]],
  ['sets a timer in a kata without timers', [['setTimer', 1, 5]]],
  ['calls after its event has ended', [['done'], ['done']]],
])('a program crashes if it %s', (_, calls) => {
  const { crash } = programOf((_, call) => calls.forEach((one) => call(one)));
  expect(crash()).toEqual({ error: 'Your program made a call that this kata does not have.' });
});

test('a program crashes if it does not end its event', () => {
  expect(programOf(() => undefined).crash()).toEqual({ error: 'Your program did not finish an event.' });
});

test('a source line that a program reports applies only to its next call', () => {
  const seen: object[] = [];
  const calls: Frame[] = [['line', 4], ['send'], ['send'], ['done']];
  const { program, poke } = programOf((_, call) => calls.forEach((one) => call(one)), {
    hear: () => void seen.push(new program.Error()),
  });
  poke();
  expect(seen.map((error) => program.locate(error)?.line)).toEqual([4, undefined]);
});

test('a timer comes back under the id that the program chose, and names its function', () => {
  const timers: (() => void)[] = [];
  const { program, events, poke } = programOf(
    ([name], call) => [name === 'poke' && call(['setTimer', 9, 50, 'beat']), call(['done'])],
    { setTimer: (_, fire) => timers.push(fire) },
  );
  poke();
  timers[0]!();
  expect(events.at(-1)).toEqual(['timer', 7, 9]);
  expect(program.locate(timers[0])?.within).toBe('beat');
});

test('a trace shows the line that set a timer, although a verdict blames the code that it wakes', () => {
  const seen: object[] = [];
  const calls: Frame[] = [['line', 4], ['setTimer', 1, 50], ['done']];
  const setTimer = (): number => seen.push(new program.Error());
  const { program, poke } = programOf(
    (_, call) => calls.forEach((one) => call(one)),
    { setTimer },
    { timerLine: () => 9 },
  );
  poke();
  expect([program.locate(seen[0])?.line, program.locateCall!(seen[0])?.line]).toEqual([4, 9]);
});

test('the judge asks for no fields if the transport cannot read them, as with a local program', () => {
  expect(programOf(() => undefined).program).not.toHaveProperty('fieldsOf');
});

test('the start frame tells a program whether the judge is recording its output', () => {
  const { program, events, poke } = programOf((_, call) => call(['done']));
  for (const on of [false, true, false]) {
    program.listen(on);
    poke();
  }
  expect(events.filter(([name]) => name === 'start').map((event) => event[4])).toEqual([false, true, false]);
});

test('a suite describes a foreign value in its language’s words', () => {
  expect([foreignValue('a dict'), Symbol('a dict')].map(described)).toEqual(['a dict', 'a symbol']);
});
