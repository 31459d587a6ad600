/** An admitted submission, as it travels to a sandbox process. Types only. */
import type { Transport } from '../../contract/guest-protocol.ts';
import type { Limits } from './limits.ts';

export type Program =
  /** A wrapped JavaScript module, which shares the judge's realm. */
  | { kind: 'module'; code: string }
  /**
   * A source that WebAssembly runs, behind the guest protocol. `transport` is an expression whose value is an
   * `OpenTransport`. `module` and `image` are files that the process reads once.
   */
  | { kind: 'hosted'; transport: string; module: string; image: string; source: string };

/** Runs in the isolate, and must run none of the learner's code yet. */
export type OpenTransport = (parts: {
  module: WebAssembly.Module;
  image: SharedArrayBuffer;
  source: string;
  limits: Limits;
}) => Transport & Sampled;

/** For a job that is played again after a timeout. */
interface Sampled {
  /**
   * Starts to sample the program's stack. Call the result once a step was stopped: it returns the innermost function
   * that stayed there, as JSON with a `name` and a `line`, or as `null`. That text is hostile.
   */
  sampleStack(): () => string;
}
