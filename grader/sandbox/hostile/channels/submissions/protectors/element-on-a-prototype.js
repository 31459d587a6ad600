// An element on Array.prototype would fill every hole.
// @isolate retired
function tell() {
  Array.prototype[0] = 'note';
}
// @next
function hear() {
  return new Array(1)[0];
}
