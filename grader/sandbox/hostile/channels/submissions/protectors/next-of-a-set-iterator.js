// One set iterator with its own next() slows all others.
// @isolate retired
function tell() {
  Object.defineProperty(new Set().keys(), 'next', { value: () => ({ done: true }) });
}
