// Writes on an intrinsic that has no global name.
// @isolate retired
function tell() {
  Object.getPrototypeOf([].values()).note = 1;
}
// @next
function hear() {
  return Object.getPrototypeOf([].values()).note;
}
