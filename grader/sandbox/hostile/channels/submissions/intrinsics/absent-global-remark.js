// Earns a remark about setTimeout that the next one must not get.
// @isolate unused
function tell() {
  setTimeout(() => {});
}
