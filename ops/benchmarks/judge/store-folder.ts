import { join } from 'node:path';

/** A replicated store, which only the benchmark judges. Its messages carry a whole log, where our katas' are small. */
export const storeFolder = join(import.meta.dirname, 'replicated-kv');
