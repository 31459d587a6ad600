import { join } from 'node:path';

/** The folder that holds package.json: a checkout, or a working copy of the package. */
export const root = join(import.meta.dirname, '../..');
