/** Converts an attempt's mode and end between our names and Prisma's. */
import type { End, Mode } from '#contract/attempt/attempt.ts';
import type { AttemptEnd as StoredEnd, AttemptMode as StoredMode } from '#prisma/generated/client.ts';

/** Prisma's enum members cannot contain a hyphen, so it says `from_memory`. */
export const modeOf = (stored: StoredMode): Mode => (stored === 'from_memory' ? 'from-memory' : stored);
/** The reverse of `modeOf`, for writing and filtering rows. */
export const storedMode = (mode: Mode): StoredMode => (mode === 'from-memory' ? 'from_memory' : mode);

/** Prisma says `handed_in` for `handed-in`. */
export const endOf = (stored: StoredEnd): End => (stored === 'handed_in' ? 'handed-in' : stored);
