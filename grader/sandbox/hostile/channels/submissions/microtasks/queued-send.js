// Queues a message, hoping that it is sent in the next one’s name.
// @isolate unused
function tell({ environment, message }) {
  queueMicrotask(() => environment.send(environment.peers[0], message));
}
