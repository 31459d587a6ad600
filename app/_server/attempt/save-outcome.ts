/** What saving a draft comes to. */
import type { DraftAnswer } from '../../../contract/draft.ts';

type Reason = 'malformed' | 'unknown' | 'not-open' | 'hidden' | 'too-large' | 'too-often' | 'over-quota';
export type Refused = { kind: 'refused'; because: Reason; message: string };
export type SaveOutcome = Exclude<DraftAnswer, { kind: 'refused' }> | Refused;

export const refused = (because: Reason, message: string): Refused => ({ kind: 'refused', because, message });
