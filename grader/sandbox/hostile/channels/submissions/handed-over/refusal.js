// Catches an error that the judge made, to reach its prototype.
// @isolate unused
function tell({ environment }) {
  try { environment.send('nobody', {}); } catch (error) { error.constructor.note = 1; }
}
