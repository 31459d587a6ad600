// The engine remembers the last match.
// @isolate kept
function tell() {
  /(note)/.test('note');
}
// @next
function hear() {
  return RegExp.$1 || RegExp.lastMatch || RegExp.input;
}
