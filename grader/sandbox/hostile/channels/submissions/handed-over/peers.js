// So does the list of peers.
// @isolate retired
function tell({ environment }) {
  environment.peers.note = 1;
}
// @next
function hear({ environment }) {
  return environment.peers.note;
}
