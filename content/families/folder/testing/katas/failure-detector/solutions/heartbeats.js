// Heartbeats. A wrong suspicion lengthens that peer's time-out.
export class Node {
  constructor(environment) {
    this.env = environment;
    this.peers = new Map(
      environment.peers.map((id) => [id, { heard: environment.now(), timeout: 400, suspected: false }]),
    );
    for (const peer of environment.peers) environment.restore(peer);
    this.tick();
  }
  tick() {
    for (const [id, peer] of this.peers) {
      this.env.send(id, { type: 'beat', sent: this.env.now() });
      if (!peer.suspected && this.env.now() - peer.heard > peer.timeout) {
        peer.suspected = true;
        this.env.suspect(id);
      }
    }
    this.env.setTimer(150, () => this.tick());
  }
  receive(from, message) {
    const peer = this.peers.get(from);
    peer.heard = this.env.now();
    if (!peer.suspected) return;
    peer.suspected = false;
    peer.timeout += 150;
    this.env.restore(from);
  }
}
