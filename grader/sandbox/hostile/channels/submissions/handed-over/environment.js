// Environments outlast schedules.
// @isolate retired
function tell({ environment }) {
  environment.note = 1;
}
// @next
function hear({ environment }) {
  return environment.note;
}
