import { z } from 'zod';
import { dayMs } from '../time-units.ts';

const badDate = 'Enter a date between 2000 and 2099, with its time.';

/** A wall-clock time in a cohort's zone, such as `2027-02-12T23:59`. Such times sort correctly as strings. */
export const wallSchema = z.iso.datetime({ local: true, precision: -1, error: badDate }).regex(/^20.{14}$/, badDate);

/** It counts in UTC, whose clocks never change, so the time of day stays. */
export const daysLater = (wall: string, days: number): string =>
  new Date(Date.parse(`${wall}Z`) + days * dayMs).toISOString().slice(0, 16);
