// Leaves a rejection for the next one to be blamed for.
// @isolate unused
function tell() {
  Promise.reject(new Error('note'));
}
