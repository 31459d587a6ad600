/** Records progress at intervals, one note at a time, and never after the end. */
export interface ProgressNotes {
  note(schedules: number, of: number): void;
  /** Resolves once no write is in progress. */
  end(): Promise<void>;
}

/** The judge never waits for a note, and a note that fails is dropped. */
export function createProgressNotes(
  write: (schedules: number, of: number) => Promise<void>,
  everyMs = 500,
  now = () => performance.now(),
): ProgressNotes {
  let writing: Promise<void> | undefined;
  let lastAt = -Infinity;
  let ended = false;
  return {
    note(schedules, of) {
      if (ended || writing !== undefined || now() - lastAt < everyMs) return;
      lastAt = now();
      writing = write(schedules, of)
        .catch(() => {})
        .finally(() => {
          writing = undefined;
        });
    },
    async end() {
      ended = true;
      await writing;
    },
  };
}
