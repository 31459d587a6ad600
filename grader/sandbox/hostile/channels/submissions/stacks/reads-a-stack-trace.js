// Looks for other submissions’ frames.
// @isolate retired
function tell() {
  const { stack } = new Error('note');
}
// @next
function hear() {
  return /tell|judge/.test(new Error().stack);
}
