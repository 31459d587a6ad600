/** The type codes of Python's `marshal` that frames use. */
export const code = {
  none: 0x4e,
  true: 0x54,
  false: 0x46,
  ellipsis: 0x2e,
  int: 0x69,
  long: 0x6c,
  float: 0x67,
  ascii: 0x61,
  text: 0x75,
  tuple: 0x28,
  list: 0x5b,
  dict: 0x7b,
  dictEnd: 0x30,
} as const;
