/** A call that a node has not awaited is overtaken by its next ones. */
import type { Schedule } from '../../world/schedule.ts';
import {
  beyondMs,
  type Calls,
  fault,
  hangMs,
  inLine,
  pause,
  placedAt,
  schedule,
  settledAt,
  trouble,
  upTo,
} from './building-blocks.ts';

const latencyMs = [1, 20] as const;

export const overtaking = ({ renewal }: Calls): Schedule[] => [
  // No message is slow, so every time limit applies.
  ...(['calls', 'answers'] as const).flatMap((what) =>
    [[0, 0], inLine(3)].map((starts) => schedule({ starts, latencyMs, overtaking: what, lastsMs: settledAt })),
  ),
  // A leader gives up, and its release arrives only when it has won again.
  ...upTo(3).flatMap((nth) => [
    schedule({
      starts: [0],
      faults: [fault(placedAt, 0, pause(beyondMs))],
      troubles: [trouble({ at: placedAt + beyondMs, nth, kind: 'slow-call', ms: 2_000 })],
    }),
    schedule({
      starts: [0],
      troubles: [
        trouble({ at: 200, call: renewal, kind: 'lost-call' }),
        trouble({ at: 200, nth: nth + 1, kind: 'slow-call', ms: hangMs }),
      ],
    }),
  ]),
  // No schedule here lets the release in `stop` overtake the claim, although that can leave a key behind. Release
  // 0bcd02d5 shows learners a mirror.ts with that mistake, and a released model solution must keep passing.
];
