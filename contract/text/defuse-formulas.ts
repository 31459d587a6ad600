/** Keeps a spreadsheet from computing what people wrote. */

/** Some spreadsheets trim spaces first, and Japanese ones also take the full-width signs. */
const sign = '[=+\\-@＝＋－＠]';
const atStart = new RegExp(`^(?=[\\t\\r\\n]| *${sign})`);

/**
 * A spreadsheet may split at semicolons or tabs instead of our separator, as Excel does in much of Europe. It then
 * ignores our quotation marks, and starts a cell after each of these and each line end.
 */
const afterSeparator = new RegExp(`([;\\t\\r\\n])(?=[ "]*${sign})`, 'g');

/** Most of an export's thousands of cells match neither pattern, and one test is quicker than two replacements. */
const either = new RegExp(`${atStart.source}|${afterSeparator.source}`);

/** Puts an apostrophe wherever a spreadsheet could see the start of a formula. Other text stays as it is. */
export const defuseFormulas = (text: string): string =>
  either.test(text) ? text.replace(atStart, "'").replace(afterSeparator, "$1'") : text;
