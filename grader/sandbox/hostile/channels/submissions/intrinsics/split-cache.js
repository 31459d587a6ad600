// The engine caches the results of split() for the whole isolate.
// @isolate kept
function tell() {
  'a,b,c'.split(',')[0] = 'note';
}
// @next
function hear() {
  return 'a,b,c'.split(',')[0] !== 'a';
}
