import type { Terms } from './terms.ts';

/** An assignment's row. A reader may leave a column out, as learners' pages do with the room code. */
export interface StoredAssignment extends Partial<Omit<Terms, 'title' | 'languages'>> {
  id: string;
  kata: string;
  number: number;
  isSet: boolean;
  title: string | null;
  languages?: readonly string[];
  locked?: boolean;
  beforeMarks?: boolean;
}
