// One string iterator with its own next() slows all others.
// @isolate retired
function tell() {
  Object.defineProperty(''[Symbol.iterator](), 'next', { value: () => ({ done: true }) });
}
