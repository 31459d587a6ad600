// Leaves a global variable.
// @isolate unused
function tell() {
  globalThis.note = 1;
}
// @next
function hear() {
  return globalThis.note;
}
