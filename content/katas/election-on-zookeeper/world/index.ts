import { electionWorld } from '#content/families/election/world/visible.ts';
import { zooKeeper } from './coordination.ts';

export default electionWorld(zooKeeper);
