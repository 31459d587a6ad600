/** What pages call a place, and an instructor's comment that a learner has not seen. */
import type { ConversationPlace } from '#contract/teaching/conversation.ts';

/** An event gets no number, because the viewer counts only the events that it shows. */
export const placeWords = (place: ConversationPlace): string =>
  place.kind === 'line' ? `line ${place.line}` : 'an event';

/** “line 40 of Raft leader election” */
export const placeInKata = (place: ConversationPlace, kataTitle: string): string =>
  `${placeWords(place)} of ${kataTitle}`;
