// Not the recipe, but right: no queue and no watch. All poll for one ephemeral znode, and its czxid is the token.
export class Candidate {
  constructor(env) {
    this.env = env;
    this.stopped = false;
  }

  async start() {
    this.connect();
    while (!this.stopped) {
      await this.poll().catch(() => {});
      await this.env.sleep(400 + 200 * this.env.random());
    }
  }

  async stop() {
    this.stopped = true;
    this.env.follow();
    await this.zk.close().catch(() => {});
  }

  connect() {
    this.zk = this.env.connect((state) => {
      if (state !== 'CONNECTED') this.env.follow();
      if (state === 'EXPIRED') this.connect();
    });
  }

  async poll() {
    const { zk, env } = this;
    const lock = `${env.election}/leader`;
    let stat = await zk.exists(lock);
    if (!stat && !this.stopped) {
      zk.create(env.election, '', 'PERSISTENT').catch(() => {});
      zk.create(lock, env.id, 'EPHEMERAL').catch(() => {});
      stat = await zk.exists(lock);
    }
    if (stat?.ephemeralOwner === zk.sessionId && !this.stopped) env.lead(stat.czxid);
  }
}
