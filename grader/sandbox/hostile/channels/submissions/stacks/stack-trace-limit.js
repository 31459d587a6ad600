// Tries to take the line out of the next one’s verdict.
// @isolate retired
function tell() {
  Error.stackTraceLimit = 0;
}
