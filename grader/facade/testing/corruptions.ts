/**
 * Ways to make a right program's frame malformed. Each result breaks the protocol or the contract. A change that leaves
 * a frame well-formed is not here, even if it is odd: a gap in the numbers, a spare argument, another timer's id.
 */
import { foreignValue, type Frame, type Value } from '#contract/judge/program-protocol.ts';
import { jsonUnitsMax } from '../json.ts';
import { argumentsMax } from '../remote/remote-life.ts';

/** Returns each sequence that can replace the frame, and none if the corruption does not apply to it. */
type Corruption = (frame: Frame) => Frame[][];

const foreign = foreignValue('a set');
const inherited = ['constructor', '__proto__', 'toString', 'hasOwnProperty'];
const noNumbers = ['1', null, true, [1], foreign];
const noIntegers = [...noNumbers, NaN, Infinity, 1.5, 2 ** 53];
const noJson = ['', '{', 'jobs', 'NaN', 'undefined', '[1,]', NaN, 1.5, true, ['1'], foreign];
const huge = `"${'x'.repeat(jsonUnitsMax)}"`;
const deep = ['['.repeat(20_000) + ']'.repeat(20_000), `${'{"not":'.repeat(20_000)}1${'}'.repeat(20_000)}`];

const holderAt = ([name]: Frame): number | undefined => (name === 'call' ? 2 : name === 'ask' ? 1 : undefined);

const replacing = (frame: Frame, at: number, values: readonly Value[]): Frame[][] =>
  values.map((value) => [frame.with(at, value)]);

const only =
  (name: string, corrupt: Corruption): Corruption =>
  (frame) =>
    frame[0] === name ? corrupt(frame) : [];

/** For a `call` or an `ask`, whose holder stands at `at`. */
const ofUse =
  (corrupt: (frame: Frame, at: number) => Frame[][]): Corruption =>
  (frame) => {
    const at = holderAt(frame);
    return at === undefined ? [] : corrupt(frame, at);
  };

const ofArguments = (type: 'string' | 'number', values: readonly Value[]): Corruption =>
  ofUse((frame, at) =>
    frame.flatMap((value, index) => (index > at + 1 && typeof value === type ? replacing(frame, index, values) : [])),
  );

export const corruptions: Readonly<Record<string, Corruption>> = {
  'an unknown name': (frame) => replacing(frame, 0, ['Call', 'invoke', '', ...inherited, 7, null, foreign]),
  'an empty frame': (frame) => [[[], frame]],
  'no `done`': only('done', () => [[]]),
  'a frame after `done`': only('done', (done) => [
    [done, done],
    [done, ['ask', null, 'now']],
  ]),
  'fields that are no object': only('done', () => [...noJson, huge, '[]', 'null'].map((one) => [['done', one]])),
  'a timer without an id': (frame) => noNumbers.map((id) => [['setTimer', id, 5], frame]),
  'a timer without a delay': (frame) => noNumbers.map((delay) => [['setTimer', 999, delay], frame]),
  'a call without a number': only('call', (call) => replacing(call, 1, [...noIntegers, 0, -1])),
  'a number used twice': only('call', (call) => [[call, call]]),
  'a frame cut short': ofUse((frame, at) => [[frame.slice(0, at)], [frame.slice(0, at + 1)]]),
  'too many arguments': ofUse((frame) => [[[...frame, ...Array<string>(argumentsMax + 1).fill('1')]]]),
  'an unknown holder': ofUse((frame, at) => replacing(frame, at, [...inherited, 'now', 'id', NaN, true, [], foreign])),
  'a handle that no call made': ofUse((frame, at) => replacing(frame, at, [0, -1, 1e6])),
  'an unknown member': ofUse((frame, at) => replacing(frame, at + 1, [...inherited, 'Get', '', 7, null, foreign])),
  'an `ask` of a promise or a handle': only('call', ([, , ...use]) =>
    ['lead', 'follow', 'cancel'].includes(use[1] as string) ? [] : [[['ask', ...use]]],
  ),
  'a `call` of a value': only('ask', ([, ...use]) => [[['call', 1e6, ...use]]]),
  'an argument that is no JSON': ofArguments('string', noJson),
  'a huge argument': ofArguments('string', [huge]),
  'a deeply nested argument': ofArguments('string', deep),
  // `hash` takes any value, and so does a payment's `sleep`.
  'a callback in place of data': only('call', (call) =>
    call[3] === 'sleep' ? [] : ofArguments('string', [0, 99])(call),
  ),
  'data in place of a callback': ofArguments('number', ['"listener"', '0', '{}']),
  '`returned` twice': only('returned', (returned) => [[returned, returned]]),
  'a result for no invocation': only('returned', (returned) => replacing(returned, 1, [...noIntegers, 0, 99])),
  'a result that is no JSON': only('returned', (returned) => [
    ...replacing(returned, 2, [...noJson, null, huge]),
    [returned.slice(0, 2)],
  ]),
};
