// Writes on a method that hides behind a getter.
// @isolate retired
function tell() {
  Object.prototype.hasOwnProperty.note = 1;
}
// @next
function hear() {
  return Object.prototype.hasOwnProperty.note;
}
