/** A cell as it was meant. */
import { withoutInvisibleMarks } from '../../../../content/prose/invisible-marks.ts';

/** White space as single spaces, and without what keeps a spreadsheet from computing: `="0012"` and an apostrophe in front. */
export const tidy = (cell: string): string =>
  withoutInvisibleMarks(cell)
    .replaceAll(/\s+/g, ' ')
    .trim()
    .replace(/^="(.*)"$/, '$1')
    .replace(/^'(?=[=+\-@])/, '');

/** `text` without any of `marks` at its end. Not by an expression: looking for the end of every run of marks takes minutes where somebody pasted a million dots. */
export function trimEnd(text: string, marks: string): string {
  let end = text.length;
  while (end > 0 && marks.includes(text[end - 1]!)) end--;
  return text.slice(0, end);
}

/** An address without what mail programs put around it. Of an address that was mistyped, what there is. */
export const bareAddress = (cell: string): string =>
  trimEnd(
    tidy(cell)
      .normalize('NFKC')
      .replace(/^[<([{"':\s]*(mailto:)?/i, ''),
    '>)]}"\',;.: ',
  );

/** Whether it is one address and nothing else, as far as it takes to tell it from a name. */
export const isAddress = (cell: string): boolean => /^[^\s@:;,|<>()[\]"]+@[^\s@:;,|<>()[\]"]+$/.test(bareAddress(cell));

/** Whether an address is anywhere in it. */
export const holdsAddress = (cell: string): boolean => /[^\s@]@[^\s@]/.test(cell);

/** Whether somebody may have meant a word for an address, and mistyped it: `ada.example.test`, but not "J.R." or "B.Sc.". */
export function maybeAddress(word: string): boolean {
  const address = bareAddress(word);
  return !address.includes(' ') && /@|[a-z\d]{2}\.[a-z\d]{2}/.test(address);
}
