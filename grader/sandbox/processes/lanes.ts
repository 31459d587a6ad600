/** Several identical helpers, so that one slow text does not hold up the others. */

export interface Lanes<Lane> {
  /** Runs `action` in a free lane, waiting for one if all are taken. */
  use<T>(action: (lane: Lane) => Promise<T>): Promise<T>;
  /** The lanes that have been opened so far. */
  opened: readonly Lane[];
}

/** Calls `open` only when all existing lanes are busy, because each lane costs a process and its memory. */
export function createLanes<Lane>(count: number, open: () => Lane): Lanes<Lane> {
  const opened: Lane[] = [];
  const idle: Lane[] = [];
  const waiting: ((lane: Lane) => void)[] = [];

  const openNext = (): Lane | undefined => {
    if (opened.length === count) return undefined;
    const lane = open();
    opened.push(lane);
    return lane;
  };
  const take = (): Lane | Promise<Lane> => idle.pop() ?? openNext() ?? new Promise((resolve) => waiting.push(resolve));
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
