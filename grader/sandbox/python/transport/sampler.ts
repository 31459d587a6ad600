/**
 * Samples the Python stack, to find the function that never returns: see runtime/endless.py. Once a flag is set,
 * CPython keeps asking its host for signals, at points where Python code may run. Until then this costs nothing.
 */
import type { Exports } from './instance.ts';

export interface Sampler {
  /** CPython's import. It never has a signal to report. */
  tick: () => 0;
  /** `sample` is the address of that function. The result is described at `Sampled`. */
  start(exports: Exports, sample: number): () => string;
}

/** About a millisecond. */
const ticksPerSample = 200;
const textBytesMax = 1_000;

export function createSampler(): Sampler {
  let ticks = 0;
  let sampling = false;
  let latest = 'null';
  let take = (): void => undefined;
  return {
    tick() {
      if (++ticks % ticksPerSample === 0) take();
      return 0;
    },
    start(exports, sample) {
      const bytes = (): Uint8Array => new Uint8Array(exports.memory.buffer);
      take = () => {
        if (sampling) return;
        sampling = true;
        const text = exports.PyObject_CallNoArgs(sample);
        if (text === 0) exports.PyErr_Clear();
        else {
          const from = bytes().subarray(exports.PyUnicode_AsUTF8(text)).subarray(0, textBytesMax);
          latest = String.fromCharCode(...from.subarray(0, from.indexOf(0)));
        }
        sampling = false;
      };
      bytes()[exports.Py_EMSCRIPTEN_SIGNAL_HANDLING.value as number] = 1;
      return () => {
        // A loop inside a built-in never asks for signals, but its frames are still there after the step was stopped.
        try {
          take();
        } catch {
          // The interpreter was stopped in the middle of something, so the sample before must do.
        }
        return latest;
      };
    },
  };
}
