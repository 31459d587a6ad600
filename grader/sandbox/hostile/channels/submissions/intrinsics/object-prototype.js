// Leaves a note that every object would inherit.
// @isolate retired
function tell() {
  Object.prototype.note = 1;
}
// @next
function hear() {
  return Object.prototype.note;
}
