/** A refusal as a value. A page or command shows `message` to the user as it is. */
export type Refused = { kind: 'refused'; message: string };

export const refused = (message: string): Refused => ({ kind: 'refused', message });
