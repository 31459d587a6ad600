/** A quick digest of a frame's values, in 32 bits. */
import type { Value } from '#contract/judge/program-protocol.ts';

/** From one state, no two words lead to the same next state. */
export function mixed(state: number, word: number): number {
  const product = Math.imul(state ^ word, 0x9e3779b1);
  return product ^ (product >>> 15);
}

/** write-frame.ts says why. */
const { charCodeAt } = String.prototype;
const float = new Float64Array(1);
const halves = new Int32Array(float.buffer);
const tags = { number: 1, text: 2, list: 3, foreign: 4, null: 5, true: 6, false: 7 };

/** The first `state` is a key. A program that does not know it cannot aim at two values with one digest. */
export function digest(value: Value, state: number): number {
  if (typeof value === 'number') {
    // A NaN has many patterns of bits.
    if (Number.isNaN(value)) return mixed(state, tags.number);
    float[0] = value;
    return mixed(mixed(mixed(state, tags.number), halves[0]!), halves[1]!);
  }
  if (typeof value === 'symbol') return digest(value.description ?? '', mixed(state, tags.foreign));
  if (value === null || typeof value === 'boolean') return mixed(state, tags[`${value}`]);
  const { length } = value;
  if (typeof value === 'string') {
    state = mixed(mixed(state, tags.text), length);
    for (let index = 0; index < length; index++) state = mixed(state, charCodeAt.call(value, index));
    return state;
  }
  state = mixed(mixed(state, tags.list), length);
  for (let index = 0; index < length; index++) state = digest(value[index]!, state);
  return state;
}
