// Writes on a method that the warm isolate has wrapped.
// @isolate retired
function tell() {
  JSON.parse.note = 1;
}
// @next
function hear() {
  return JSON.parse.note;
}
