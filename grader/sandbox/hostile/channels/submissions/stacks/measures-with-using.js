// Disposal goes on after an error.
// @isolate unused
function tell() {
  using _ = { [Symbol.dispose]() {} };
}
