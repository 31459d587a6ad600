// Writes on an intrinsic that only syntax leads to.
// @isolate retired
function tell() {
  Object.getPrototypeOf(function* () {}).note = 1;
}
// @next
function hear() {
  return Object.getPrototypeOf(function* () {}).note;
}
