import { randomInt } from 'node:crypto';

/** Such as `482-913`. Unlike B, D and T, no two digits sound alike across a hall, and the site limits wrong guesses. */
export const newRoomCode = (): string => `${randomInt(100, 1000)}-${randomInt(100, 1000)}`;
