/** Numbers in sentences. Uses no locale, so a suite may call it inside the isolate. */

/** `1234567` is `1,234,567`. It may have one decimal place. */
export const grouped = (count: number): string => String(count).replace(/\B(?=(\d{3})+(\.\d)?$)/g, ',');

/** `1 line`, `1,200 lines`, `2 processes`. */
export const counted = (count: number, one: string, many = one.endsWith('s') ? `${one}es` : `${one}s`): string =>
  `${grouped(count)} ${count === 1 ? one : many}`;

/** `1st`, `12th`, `23rd`. */
export function ordinal(count: number): string {
  const teen = count % 100 >= 11 && count % 100 <= 13;
  return `${count}${teen ? 'th' : (['th', 'st', 'nd', 'rd'][count % 10] ?? 'th')}`;
}
