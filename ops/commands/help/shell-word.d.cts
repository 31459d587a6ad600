/** As a POSIX shell must read it. */
export function shellWord(word: string): string;
