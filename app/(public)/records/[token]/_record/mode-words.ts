/** An attempt's mode, worded for use inside a sentence. */
export const modeWords = { practice: 'practice', timed: 'timed', 'from-memory': 'from memory' } as const;
