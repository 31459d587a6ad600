// The registry of symbols belongs to the isolate.
// @isolate kept
function tell() {
  Object(Symbol.for('note')).note = 1;
}
// @next
function hear() {
  return Symbol.for('note').note || Symbol.keyFor(Symbol('note'));
}
