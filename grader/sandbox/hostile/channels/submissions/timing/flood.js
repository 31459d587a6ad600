// Spends the events of a schedule.
// @isolate retired
function tell({ environment }) {
  const again = () => { environment.setTimer(0, again); };
  again();
}
