// Gets a promise without naming Promise.
// @isolate unused
function tell() {
  (async function* () { yield 1; })().next();
}
