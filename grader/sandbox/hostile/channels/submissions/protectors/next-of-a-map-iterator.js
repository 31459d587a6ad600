// One map iterator with its own next() slows all others.
// @isolate retired
function tell() {
  Object.defineProperty(new Map().keys(), 'next', { value: () => ({ done: true }) });
}
