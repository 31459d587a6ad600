/** A place as a conversation's row holds it. */
import type { ConversationPlace } from '#contract/teaching/conversation.ts';

export interface StoredPlace {
  line: number | null;
  execution: string | null;
  step: number | null;
}

export const placeOf = ({ line, execution, step }: StoredPlace): ConversationPlace =>
  execution === null ? { kind: 'line', line: line ?? 1 } : { kind: 'step', execution, step: step ?? 0 };

export const storedPlace = (place: ConversationPlace): StoredPlace =>
  place.kind === 'line'
    ? { line: place.line, execution: null, step: null }
    : { line: null, execution: place.execution, step: place.step };
