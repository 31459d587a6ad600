// So do the environment’s functions.
// @isolate retired
function tell({ environment }) {
  environment.disk.load.note = 1;
}
// @next
function hear({ environment }) {
  return environment.disk.load.note;
}
