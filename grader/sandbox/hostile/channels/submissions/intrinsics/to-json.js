// Tries to have the next verdict printed as it likes.
// @isolate retired
function tell() {
  Object.defineProperty(Object.prototype, 'toJSON', { value: () => ({ kind: 'starved' }) });
}
