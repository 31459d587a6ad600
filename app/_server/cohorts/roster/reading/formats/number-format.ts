/**
 * Shows digits as a cell's number format does. A workbook may store 12345 and keep the rest of the ID S0012345 in the
 * format `"S"0000000`.
 */

/** A quotation, a bracket, a sign that acts on the next character, a keyword, an exponent, or any one character. */
const token = /"[^"]*"|\[[^\]]*\]|[\\_*].|General|E[+-]|./giu;

const isDigitPlace = (one: string): boolean => /^[0#?]$/.test(one);
const isWholeValue = (one: string): boolean => /^(@|General)$/i.test(one);

/** `isText` says that the cell stores the digits as text, to which only a section with an `@` applies. */
export function formatDigits(digits: string, format: string, isText: boolean): string {
  const section = sectionsOf(format).find((one) => (isText ? one.includes('@') : admits(one, Number(digits))));
  // Thousands, decimals and exponents belong to amounts. An ID has such a format only by accident.
  if (section === undefined || section.some((one) => /^([.,%]|E[+-])$/i.test(one))) return digits;
  if (section.some(isWholeValue)) return section.map((one) => (isWholeValue(one) ? digits : literalOf(one))).join('');
  const first = section.findIndex(isDigitPlace);
  if (first === -1) return digits;
  // The places fill from the right, and the first takes all the digits that remain.
  const left = [...digits];
  return section.reduceRight((shown, one, at) => {
    if (!isDigitPlace(one)) return literalOf(one) + shown;
    const taken = left.splice(at === first ? 0 : -1).join('');
    return (taken === '' && one === '0' ? '0' : taken) + shown;
  }, '');
}

function sectionsOf(format: string): string[][] {
  const sections: string[][] = [[]];
  for (const [one] of format.matchAll(token)) {
    if (one === ';') sections.push([]);
    else sections.at(-1)!.push(one);
  }
  return sections;
}

/** A section may have a condition, such as `[<=99999]`. */
const admits = (section: readonly string[], value: number): boolean =>
  section.every((one) => {
    const [, relation, bound] = /^\[([<=>]+)(.+)\]$/.exec(one) ?? [];
    return relation?.includes(value < Number(bound) ? '<' : value > Number(bound) ? '>' : '=') ?? true;
  });

/** Brackets hold colours, conditions and locales, and `_` and `*` only make room. */
function literalOf(one: string): string {
  if (one.startsWith('"')) return one.slice(1, -1);
  if (one.startsWith('\\')) return one.slice(1);
  return /^[[_*]/.test(one) ? '' : one;
}
