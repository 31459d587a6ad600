/** Strips a link's token of any full stop, bracket or invisible mark that a mail program took for part of the link. */
export const linkToken = (segment: string): string => /^[\w-]*/.exec(segment)![0];
