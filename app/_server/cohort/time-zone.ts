/** The zone of a cohort's dates, by its name in the IANA database. */
import { z } from 'zod';

function isTimeZone(name: string): boolean {
  // Intl takes offsets, too, such as +05:30, which know nothing of summer time.
  if (!/^[A-Z]/i.test(name)) return false;
  try {
    new Intl.DateTimeFormat('en-GB', { timeZone: name });
    return true;
  } catch {
    return false;
  }
}

export const timeZoneSchema = z.string().max(100, 'Unknown time zone.').refine(isTimeZone, 'Unknown time zone.'); // prettier-ignore
