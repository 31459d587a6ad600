// An array with its own constructor breaks the species protector.
// @isolate retired
function tell() {
  Object.defineProperty([], ['con', 'structor'].join(''), { value: Object });
}
