// Gets a promise from an import that the lexer takes for a pattern.
// @isolate unused
function tell() {
  const load = class {} / import('node:fs') / 1;
}
