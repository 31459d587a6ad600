/**
 * Cuts a field that is over its limit at the deadline, when its writer no longer can. The draft keeps the whole text.
 * Limits are in UTF-16 code units.
 */
const mark = ' […]';

export const cutToLimit = (text: string, limit: number): string =>
  text.length <= limit ? text : text.slice(0, limit - mark.length).toWellFormed() + mark;

export const wasCut = (text: string, limit: number): boolean => text.length === limit && text.endsWith(mark);
