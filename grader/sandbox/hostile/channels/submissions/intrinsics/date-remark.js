// Earns a remark about Date that the next one must not get.
// @isolate unused
function tell() {
  Date.now();
}
