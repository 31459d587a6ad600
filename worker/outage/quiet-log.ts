import { oneLine } from '#contract/log/log-text.ts';
import { minuteMs } from '#contract/time-units.ts';

/**
 * A log that stays readable during an outage. Errors such as Prisma's span many lines, with the cause in the last, and
 * repeat on every try. This writes each as one line, and suppresses repeats for `quietMs`.
 */
export function createQuietLog(
  write: (line: string) => void,
  { quietMs = minuteMs, now = () => performance.now() } = {},
): (line: string) => void {
  const writtenAt = new Map<string, number>();
  return (text) => {
    const line = oneLine(text);
    for (const [old, at] of writtenAt) if (now() - at >= quietMs) writtenAt.delete(old);
    if (writtenAt.has(line)) return;
    writtenAt.set(line, now());
    write(line);
  };
}
