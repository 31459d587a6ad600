/** Validates a cohort's time zone, given by its IANA name. */
import { z } from 'zod';

function isTimeZone(name: string): boolean {
  // Intl also accepts offsets such as +05:30, which ignore summer time.
  if (!/^[A-Z]/i.test(name)) return false;
  try {
    new Intl.DateTimeFormat('en-GB', { timeZone: name });
    return true;
  } catch {
    return false;
  }
}

const unknownZone = 'Unknown time zone.';

export const timeZoneSchema = z.string().max(100, unknownZone).refine(isTimeZone, unknownZone);
