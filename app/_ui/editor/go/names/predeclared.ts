/** The words that every Go file knows without an import. */
const words = (text: string): string[] => text.split(/\s+/);

export const keywords = words(`break case chan const continue default defer else fallthrough for func go goto if import
  interface map package range return select struct switch type var`);

export const basicTypes = words(`any bool byte comparable complex64 complex128 error float32 float64 int int8 int16
  int32 int64 rune string uint uint8 uint16 uint32 uint64 uintptr`);

export const constants = words('true false nil iota');

export const builtins = words('append cap clear close copy delete len make max min new panic println recover');
