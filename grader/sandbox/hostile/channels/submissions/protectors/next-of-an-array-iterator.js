// One array iterator with its own next() slows all others.
// @isolate retired
function tell() {
  Object.defineProperty([].values(), 'next', { value: () => ({ done: true }) });
}
