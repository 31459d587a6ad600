// One array with its own iterator slows every spread.
// @isolate retired
function tell() {
  Object.defineProperty([], Symbol.iterator, { value: function* () {} });
}
