// Never gives the isolate back.
// @isolate retired
// @kind-only
function tell() {
  for (;;);
}
