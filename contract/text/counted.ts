/** Numbers in sentences. Uses no locale, so a suite may call it inside the isolate. */

/** `1234567` is `1,234,567`. */
export const grouped = (count: number): string => String(count).replace(/\B(?=(\d{3})+$)/g, ',');

/** `1 line`, `1,200 lines`, `2 processes`. */
export const counted = (count: number, one: string, many = one.endsWith('s') ? `${one}es` : `${one}s`): string =>
  `${grouped(count)} ${count === 1 ? one : many}`;
