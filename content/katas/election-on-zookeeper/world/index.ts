import { electionWorld } from '../../../families/election/world/visible.ts';
import { zooKeeper } from './coordination.ts';

export default electionWorld(zooKeeper);
