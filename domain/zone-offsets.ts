const quartersMax = 14 * 4;

/**
 * Every offset that a time zone may have. A time in a record of completion may be that far from its row's, if an
 * earlier version issued it on a database outside UTC (prisma/upgrade/times).
 */
export const zoneOffsetsMinutes: readonly number[] = Array.from(
  { length: 2 * quartersMax + 1 },
  (_, index) => (index - quartersMax) * 15,
);
