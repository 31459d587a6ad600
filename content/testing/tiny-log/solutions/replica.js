export class Replica {
  state = 'Follower';
  commitIndex = 0;

  constructor(env) {
    this.env = env;
    const saved = env.disk.load();
    this.currentTerm = saved?.currentTerm ?? 0;
    this.log = saved?.log ?? [];
  }

  lead(term) {
    this.currentTerm = term;
    this.state = 'Leader';
    this.save();
  }

  propose(command) {
    this.log.push({ term: this.currentTerm, command: `${command} at ${this.env.id}` });
    this.save();
    for (const peer of this.env.peers)
      this.env.send(peer, { type: 'Append', term: this.currentTerm, entries: this.log });
  }

  receive(from, message) {
    if (message.type === 'AppendReply') {
      if (message.success) this.commitIndex = message.lastIndex;
      return;
    }
    const success = message.term >= this.currentTerm;
    if (success) {
      this.currentTerm = message.term;
      this.state = 'Follower';
      this.log = message.entries;
      this.save();
    }
    this.env.send(from, { type: 'AppendReply', success, lastIndex: this.log.length });
  }

  save() {
    this.env.disk.save({ currentTerm: this.currentTerm, log: this.log });
  }
}
