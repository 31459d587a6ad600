import { arrivedInTime } from './attempt.ts';

/**
 * Milliseconds from the start to `at`. Work within the grace counts as using exactly the whole time; overtime keeps
 * counting.
 */
export function usedMs({ startedAt, deadlineAt }: { startedAt: Date; deadlineAt: Date | null }, at: Date): number {
  const until = deadlineAt !== null && at > deadlineAt && arrivedInTime(deadlineAt, at) ? deadlineAt : at;
  return Math.max(0, until.getTime() - startedAt.getTime());
}
