/** A real, standalone ZooKeeper. We start Java ourselves, because zkServer.sh reads the machine's own settings. */
import { writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { type Installed, type Machine, type Product, programsCalled } from './installed.ts';
import { launchable } from './throwaway.ts';

/** Its manifest names the other jars. */
const debianJar = '/usr/share/java/zookeeper.jar';

export const zookeeper: Product = {
  name: 'ZooKeeper',
  find(machine) {
    const java = findJava(machine);
    return java ? classPaths(machine).map((path) => installedAt(path, java)) : [];
  },
  whyMissing: (machine) =>
    classPaths(machine).length > 0
      ? 'Cannot find Java, which ZooKeeper needs. Install the package default-jre-headless (Debian, Ubuntu), or set JAVA_HOME.'
      : 'Cannot find ZooKeeper. Install the package zookeeper (Debian, Ubuntu), or put the bin folder of Apache’s release on PATH.',
};

function findJava(machine: Machine): string | undefined {
  const home = machine.env.JAVA_HOME;
  return (home && machine.locate(join(home, 'bin/java'), 'run')) || programsCalled(['java'], machine)[0];
}

function classPaths(machine: Machine): string[] {
  const releases = programsCalled(['zkServer.sh'], machine)
    .map((script) => dirname(dirname(script)))
    // Debian's script has no jars beside it.
    .filter((home) => home !== '/usr/share/zookeeper');
  return [...releases.map((home) => join(home, 'lib/*')), ...(machine.locate(debianJar, 'read') ? [debianJar] : [])];
}

const installedAt = (path: string, java: string): Installed =>
  launchable({
    name: 'ZooKeeper',
    path,
    launch(folder, [port]) {
      // Sessions expire up to one tick late.
      const settings = [
        'tickTime=200',
        'maxSessionTimeout=60000',
        'dataDir=data',
        'clientPortAddress=127.0.0.1',
        `clientPort=${port}`,
      ];
      writeFileSync(join(folder, 'zoo.cfg'), settings.join('\n'));
      const properties = [
        'java.net.preferIPv4Stack=true',
        'zookeeper.admin.enableServer=false',
        'zookeeper.jmx.log4j.disable=true',
        // A slow disk would make sessions expire.
        'zookeeper.forceSync=no',
        'zookeeper.preAllocSize=1024',
      ].map((property) => `-D${property}`);
      // Without its counters, a killed Java leaves no file behind.
      const brief = ['-Xmx256m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-XX:-UsePerfData'];
      const main = 'org.apache.zookeeper.server.ZooKeeperServerMain';
      return { command: [java, ...brief, ...properties, '-cp', path, main, 'zoo.cfg'], env: {} };
    },
    async probe(port, signal) {
      const socket = connect({ host: '127.0.0.1', port, signal });
      socket.write('srvr');
      const version = /^Zookeeper version: ([\d.]+)/.exec(await text(socket))?.[1];
      if (version === undefined) throw new Error('ZooKeeper is not serving yet.');
      return version;
    },
  });
