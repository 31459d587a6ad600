/** Several helpers that do the same: one that is busy with a slow text holds up no other text. */

export interface Lanes<Lane> {
  /** Does `action` in a lane of its own, and waits where all are taken. */
  use<T>(action: (lane: Lane) => Promise<T>): Promise<T>;
  /** Those that were ever needed. */
  opened: readonly Lane[];
}

/** `open` makes a lane, the first time that all before it are busy: each costs a process and its memory. */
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
