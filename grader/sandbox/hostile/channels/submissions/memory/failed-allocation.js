// Has an allocation fail, which the realm remembers.
// @isolate retired
function tell() {
  new ArrayBuffer(2 ** 31);
}
