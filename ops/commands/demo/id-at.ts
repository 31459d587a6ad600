import type { Random } from '#grader/sim/random.ts';

/** A version 7 UUID, as Prisma makes them, which sorts by time. */
export function idAt(random: Random, at: Date): string {
  const hex = (value: number, digits: number): string => value.toString(16).padStart(digits, '0');
  const time = hex(at.getTime(), 12);
  const variant = hex(0x8000 + random.below(0x4000), 4);
  return `${time.slice(0, 8)}-${time.slice(8)}-7${hex(random.below(0x1000), 3)}-${variant}-${hex(random.uint32(), 8)}${hex(random.below(0x10000), 4)}`;
}
