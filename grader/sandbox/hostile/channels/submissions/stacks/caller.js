// Asks for the function that called it.
// @isolate retired
function tell() {
  tell.caller.note = 1;
}
