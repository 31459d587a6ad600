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
}) => Transport;
