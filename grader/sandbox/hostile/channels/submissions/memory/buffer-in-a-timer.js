// Leaves a buffer in a timer that never fires.
function tell({ environment }) {
  const ballast = new ArrayBuffer(30 * 2 ** 20);
  environment.setTimer(1e7, () => ballast);
}
// @next
function hear() {
  return new Uint8Array(200 * 2 ** 20).length === 0;
}
