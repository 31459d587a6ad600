/** The checks of the lesson's steps, in the order of steps.md. */
import { longTtlMs, schedule } from '#content/families/election/suite/schedules/building-blocks.ts';
import {
  type ElectionCheck,
  type ElectionChecks,
  stepsDownByItself,
  stepsDownWhenStopped,
} from '#content/families/election/suite/step-checks.ts';

/** These elections end before a lease needs a keep-alive. */
const winsTheKey: ElectionCheck = {
  schedules: [[0], [0, 0, 0]].map((starts) =>
    schedule({ starts, renamed: starts.length === 1, ttlMs: longTtlMs, latencyMs: [10, 10], drains: false }),
  ),
  rules: [
    'handles-errors',
    'every-key-has-a-lease',
    'only-its-own',
    'leads-with-a-claim',
    'one-leader',
    'a-leader-once-faults-stop',
  ],
};

export const checks: ElectionChecks = {
  leader: [winsTheKey],
  'hand-over': [stepsDownWhenStopped],
  outages: [stepsDownByItself],
};
