/**
 * Import this before any schema is built in a browser. Otherwise zod tries `new Function`, which the content security
 * policy refuses and reports as a violation.
 */
import { config } from 'zod/v4/core';

config({ jitless: true });
