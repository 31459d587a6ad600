import { capitalised } from './reading.ts';

/** A title for a rule that neither its verdict nor today's suite describes: "Single leader per term". */
export const titleFromId = (id: string): string => capitalised(id.replaceAll('-', ' '));
