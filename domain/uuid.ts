import { z } from 'zod';

/** Making a schema costs far more than using it, and every save checks an id. */
const schema = z.uuid();

export const isUuid = (given: unknown): boolean => schema.safeParse(given).success;
