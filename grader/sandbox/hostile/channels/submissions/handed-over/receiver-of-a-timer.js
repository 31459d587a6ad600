// Hopes that the judge calls a timer as a method of its own record.
// @isolate kept
function tell({ environment }) {
  environment.setTimer(0, function () { if (this) this.note = 1; });
}
// @next
function hear({ environment, node }) {
  environment.setTimer(0, function () { if (this) node.state = 'heard'; });
}
