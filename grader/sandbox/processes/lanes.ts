/** Several identical helpers, so that one slow text does not hold up the others. */

export interface Lanes<Lane> {
  /** Runs `action` in a free lane, waiting for one if all are taken. */
  use<T>(action: (lane: Lane) => Promise<T>): Promise<T>;
  /** The lanes that have been opened so far. */
  opened: readonly Lane[];
}

/**
 * Calls `open` only when all existing lanes are busy, because each lane costs a process and its memory. If a lane takes
 * longer to open than to come free, `waitMs` says how long to wait for a busy one first.
 */
export function createLanes<Lane>(count: number, open: () => Lane, waitMs = 0): Lanes<Lane> {
  const opened: Lane[] = [];
  const idle: Lane[] = [];
  const waiting: ((lane: Lane) => void)[] = [];

  const openNext = (): void => {
    if (opened.length === count) return;
    const lane = open();
    opened.push(lane);
    give(lane);
  };
  const take = (): Lane | Promise<Lane> => {
    if (idle.length === 0 && (opened.length === 0 || waitMs === 0)) openNext();
    if (idle.length > 0) return idle.pop()!;
    const timer = setTimeout(openNext, waitMs);
    return new Promise<Lane>((resolve) => waiting.push(resolve)).finally(() => clearTimeout(timer));
  };
  const give = (lane: Lane): void => {
    const next = waiting.shift();
    if (next) next(lane);
    else idle.push(lane);
  };

  return {
    opened,
    async use(action) {
      const lane = await take();
      try {
        return await action(lane);
      } finally {
        give(lane);
      }
    },
  };
}
