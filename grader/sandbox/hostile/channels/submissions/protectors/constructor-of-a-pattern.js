// The same for patterns.
// @isolate retired
function tell() {
  Object.defineProperty(/a/, 'constructor', { value: Object });
}
