/**
 * Runs a kata's static checks in separate processes, each checking one submission at a time. Threads would not do: V8
 * ends the whole process if a thread runs out of memory fast enough. helper.ts decides who is to blame if a process
 * ends without an answer.
 */
import type { StaticFinding, StaticRule, Submitted } from '#contract/judge/static-checks.ts';
import type { Broken, Exhausted } from '../outcome.ts';
import { createHelper } from '../processes/helper.ts';
import { createLanes } from '../processes/lanes.ts';
import { openStaticProcess, type StaticProcess } from './static-process.ts';

export type StaticOutcome =
  | { kind: 'checked'; findings: StaticFinding[] }
  /** The submission's text exceeded the parsers' time or memory. */
  | Exhausted
  | Broken;

export interface StaticChecker {
  /** Starts a process and loads the parsers; resolves to the rules. */
  rules(): Promise<readonly StaticRule[]>;
  check(submitted: Submitted): Promise<StaticOutcome>;
  close(): Promise<void>;
}

/** A process takes seconds to start, and a check a small part of one. */
const waitMs = 1000;

/**
 * `file` is the absolute path of a module that default-exports `StaticChecks`. `lanes` is the most processes, and so
 * the most submissions checked at once. Each starts on demand.
 */
export function createStaticChecker(file: string, open = openStaticProcess, lanes = 1): StaticChecker {
  const helpers = createLanes(
    lanes,
    () => createHelper<Submitted, StaticFinding[], StaticProcess>(() => open(file)),
    waitMs,
  );
  return {
    async rules() {
      const process = await (helpers.opened[0]?.ready() ?? helpers.use((helper) => helper.ready()));
      return process.ready;
    },
    async check(submitted) {
      const outcome = await helpers.use((helper) => helper.ask(submitted));
      return outcome.kind === 'answered' ? { kind: 'checked', findings: outcome.answer } : outcome;
    },
    async close() {
      await Promise.all(helpers.opened.map((helper) => helper.stop()));
    },
  };
}
