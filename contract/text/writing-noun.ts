/** What pages and mail call a kind of writing. A sentence is stored as an `explanation`. */
export const writingNoun = (kind: string): string => (kind === 'explanation' ? 'sentence' : kind);
