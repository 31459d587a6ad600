/** What pages call a place, and an instructor's comment that a learner has not seen. */
import type { ConversationPlace } from '#contract/teaching/conversation.ts';

/** A step gets no number, because the viewer counts only the steps that it shows. */
export const placeWords = (place: ConversationPlace): string =>
  place.kind === 'line' ? `line ${place.line}` : 'a step';

/** “line 40 of Raft leader election” */
export const placeInKata = (place: ConversationPlace, kataTitle: string): string =>
  `${placeWords(place)} of ${kataTitle}`;
