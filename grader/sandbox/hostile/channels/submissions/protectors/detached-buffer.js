// Makes all typed arrays, the judge’s queue among them, check for detached buffers.
function tell() {
  new ArrayBuffer(8).transfer();
}
