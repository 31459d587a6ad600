// Leaves a buffer in a timer that never fires.
// Either fate of the isolate is right: its heap counts garbage, so the last collection decides.
function tell({ environment }) {
  const ballast = new ArrayBuffer(2 * 2 ** 20);
  environment.setTimer(1e7, () => ballast);
}
// @next
function hear() {
  return new Uint8Array(4 * 2 ** 20).length === 0;
}
