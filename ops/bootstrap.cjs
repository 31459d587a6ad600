/*
 * `npm start` and `npm test` run this first, on the machine's own Node. It installs any missing or outdated packages
 * from the lockfile. Then it runs one of our modules with the Node that package.json pins, or with the machine's if
 * that has the same major version.
 *
 *     node ops/bootstrap.cjs ops/start.ts [arguments]
 *     node ops/bootstrap.cjs                               only installs
 *
 * It is written in ES5, so that even a very old Node gets far enough to say that it is too old.
 */
'use strict';

var leastNode = 18;
/** The first release of the pinned major version that has `import.meta.main` and runs TypeScript without a warning. */
var leastMinor = 3;
var childProcess = require('child_process');
var fs = require('fs');
var os = require('os');
var path = require('path');

var root = path.join(__dirname, '..');
var modules = path.join(root, 'node_modules');
var pinnedNode = path.join(modules, 'node', 'bin', 'node');
/** Outside node_modules, because npm owns that folder. */
var early = path.join(root, '.data-install');
var earlyNode = path.join(early, 'bin', 'node');

/** One line, no stack, a non-zero exit. */
function fail(line) {
  console.error('quorum-dojo: ' + line);
  process.exit(1);
}

/** Progress goes to standard error, so that `npm run --silent grade -- --json` prints only the verdict. */
function say(line) {
  console.error(line);
}

/** Forwards a signal to our current child: npm, or the module that we handed over to. */
var passOn;
/** The stop signal, once one has arrived. */
var told;

/**
 * A service manager signals only the process that it started, `npm start`. npm forwards SIGINT and SIGTERM to us,
 * because package.json's scripts use `exec` and leave no shell in between. A killed npm forwards nothing, so we also
 * watch for a change of parent.
 */
function listenForStops() {
  var stop = function (signal) {
    told = signal;
    passOn(signal);
  };
  ['SIGINT', 'SIGTERM', 'SIGHUP'].forEach(function (signal) {
    process.on(signal, stop);
  });
  // Started by hand, we may outlive the shell: `nohup node ops/bootstrap.cjs … &`.
  if (!process.env.npm_lifecycle_event) return;
  var parent = process.ppid;
  var watching = setInterval(function () {
    if (process.ppid === parent) return;
    clearInterval(watching);
    stop('SIGTERM');
  }, 1000);
  watching.unref();
}

/** The exit code that a shell reports for a signal. */
function signalExitCode(signal) {
  return 128 + (os.constants.signals[signal] || 0);
}

/** The lockfile's packages by path. Undefined if the file is missing or incomplete: npm writes its own copy last. */
function readPackages(file) {
  try {
    return JSON.parse(fs.readFileSync(file, 'utf8')).packages;
  } catch (error) {
    return undefined;
  }
}

/** Whether the lockfile was made for the package.json beside it. */
function agree(top) {
  var manifest = JSON.parse(fs.readFileSync(path.join(root, 'package.json'), 'utf8'));
  return ['dependencies', 'devDependencies'].every(function (kind) {
    var wanted = manifest[kind] || {};
    var inLock = top[kind] || {};
    return Object.keys(wanted)
      .concat(Object.keys(inLock))
      .every(function (name) {
        return wanted[name] === inLock[name];
      });
  });
}

/** Whether an optional package targets this machine, which then needs it. */
function isForThisMachine(wanted) {
  var libc = process.report && process.report.getReport().header.glibcVersionRuntime ? 'glibc' : 'musl';
  return (
    Boolean(wanted.os) &&
    wanted.os.indexOf(process.platform) >= 0 &&
    (!wanted.cpu || wanted.cpu.indexOf(process.arch) >= 0) &&
    (!wanted.libc || wanted.libc.indexOf(libc) >= 0)
  );
}

/** Whether node_modules holds every locked package that is meant for this machine. */
function isInstalled(locked) {
  var installed = readPackages(path.join(modules, '.package-lock.json'));
  return (
    installed !== undefined &&
    Object.keys(locked).every(function (name) {
      var wanted = locked[name];
      if (name === '') return true;
      if (installed[name]) return installed[name].version === wanted.version && fs.existsSync(path.join(root, name));
      return Boolean(wanted.optional || wanted.devOptional || wanted.peer) && !isForThisMachine(wanted);
    })
  );
}

/** isolated-vm needs the major version's ABI, not a patch level. */
function versionServes(version) {
  return parseInt(version, 10) === pinnedMajor && Number(version.split('.')[1]) >= leastMinor;
}

/**
 * Whether the machine's own Node can stand in for the pinned one, which the registry lacks for some platforms. Some
 * distributions build Node without TypeScript or without ICU's data.
 */
function ownNodeServes() {
  var isOurs = process.execPath.indexOf(modules + path.sep) === 0;
  return (
    !isOurs &&
    versionServes(process.versions.node) &&
    Boolean(process.features.typescript) &&
    process.config.variables.icu_small === false
  );
}

/**
 * Runs npm quietly unless it fails, and reports progress every ten seconds. If the registry lacks the version, it calls
 * the optional `lacking` instead of failing.
 */
function npm(doing, args, advice, done, lacking) {
  var began = Date.now();
  var seconds = function () {
    return Math.round((Date.now() - began) / 1000) + ' s';
  };
  var output = [];
  // npm passes its own path to scripts, so we install with the npm that the user ran.
  var cli = process.env.npm_execpath;
  var ours = cli && /npm-cli\.c?js$/.test(cli);
  var env = npmEnvironment();
  var common = ['--no-audit', '--no-fund', '--no-update-notifier', '--loglevel=error', '--prefer-offline'];
  say(doing + ' …');
  var child = childProcess.spawn(ours ? 'node' : 'npm', (ours ? [cli] : []).concat(args, common), {
    cwd: root,
    env: env,
    // A process group of its own, so that a signal also reaches what npm has started.
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  passOn = function (signal) {
    try {
      process.kill(-child.pid, signal);
    } catch (error) {
      // It has already exited.
    }
  };
  var keep = function (chunk) {
    output.push(chunk);
  };
  child.stdout.on('data', keep);
  child.stderr.on('data', keep);
  var ticking = setInterval(function () {
    say('  … ' + seconds());
  }, 10000);
  child.on('error', function (error) {
    fail('cannot run npm (' + error.code + '); install Node.js 18 or newer, with npm.');
  });
  child.on('close', function (code) {
    clearInterval(ticking);
    if (told) process.exit(signalExitCode(told));
    if (code !== 0 && lacking && /\bcode (ETARGET|E404)\b/.test(output.join(''))) return lacking();
    if (code !== 0) {
      var end =
        'quorum-dojo: npm ' + args.join(' ') + ' failed after ' + seconds() + '; see its output above.' + advice + '\n';
      // A pipe takes 64 KiB at a time and exiting drops the rest, so wait until all is written.
      process.stderr.write(Buffer.concat(output.concat(Buffer.from(end))), function () {
        process.exit(1);
      });
      return;
    }
    say('  took ' + seconds() + '.');
    done();
  });
}

/**
 * PATH starts with the Node that npm should run on. It omits node_modules/.bin, where an interrupted install leaves a
 * broken `node`. The caller's npm settings are dropped if they would change what is installed.
 */
function npmEnvironment() {
  var env = {};
  Object.keys(process.env).forEach(function (name) {
    if (!/^npm_(config_(omit|production|include|ignore_scripts)|lifecycle_|package_)/i.test(name))
      env[name] = process.env[name];
  });
  delete env.NODE_ENV;
  var folders = String(env.PATH).split(path.delimiter);
  var usable = folders.filter(function (folder) {
    return !/node_modules[\\/]\.bin[\\/]?$/.test(folder);
  });
  env.PATH = [path.dirname(fs.existsSync(earlyNode) ? earlyNode : process.execPath)]
    .concat(usable)
    .join(path.delimiter);
  return env;
}

/**
 * Fetches this platform's Node into `early`, as the install script of `node` would. Each platform is published
 * separately, so a registry may lack the pinned release for this one. An earlier release then serves.
 */
function fetchNode(done) {
  if (nodeRuns(earlyNode)) return done();
  var name =
    (process.platform === 'darwin' && process.arch === 'arm64' ? 'node-bin-' : 'node-') +
    process.platform +
    '-' +
    process.arch;
  fs.rmSync(early, { recursive: true, force: true });
  var args = ['install', '--prefix', early, '--no-save', '--no-package-lock', '--ignore-scripts'];
  var keep = function () {
    var fetched = path.join(early, 'node_modules', name, 'bin', 'node');
    requireRunning(fetched);
    fs.renameSync(path.dirname(fetched), path.dirname(earlyNode));
    done();
  };
  npm('Fetching Node.js ' + pinned, args.concat(name + '@' + pinned), installNodeYourself(), keep, function () {
    var earlier = name + '@>=' + pinnedMajor + '.' + leastMinor + '.0 <' + pinned;
    say('  The registry lacks that release for this machine.');
    npm('Fetching an earlier Node.js ' + pinnedMajor, args.concat(earlier), installNodeYourself(), keep);
  });
}

function installNodeYourself() {
  return ' If the registry lacks Node.js for this machine, install the latest Node.js ' + pinnedMajor + ' yourself.';
}

function requireRunning(node) {
  if (nodeRuns(node)) return;
  fail(
    'the judge needs Node.js ' +
      pinned +
      ', which does not run on this system; use Debian 12, Ubuntu 22.04 or later, on the machine or in a container.',
  );
}

function nodeRuns(file) {
  try {
    var printed = childProcess.execFileSync(file, ['--version'], { stdio: ['ignore', 'pipe', 'ignore'] });
    return versionServes(String(printed).replace(/^v/, ''));
  } catch (error) {
    return false;
  }
}

/**
 * Uses `npm install`, because `npm ci` fails if a registry lacks a package that only another platform needs. It still
 * takes every version from the lockfile, and saves nothing. The remains of an interrupted install are removed first.
 */
function install(locked, done) {
  if (isInstalled(locked)) return done();
  var whole = readPackages(path.join(modules, '.package-lock.json')) !== undefined;
  if (!whole) fs.rmSync(modules, { recursive: true, force: true });
  var args = ['install', '--no-save', '--ignore-scripts', '--include=dev', '--include=optional'];
  var installPackages = function () {
    npm('Installing packages from the lockfile (one-off)', args, '', done);
  };
  // npm skips optional packages that need a newer Node than it runs on, which includes half of this platform's native
  // code. So on an older Node we fetch ours first, and run npm on that.
  if (parseInt(process.versions.node, 10) < pinnedMajor) fetchNode(installPackages);
  else installPackages();
}

/** Moves the fetched Node to where its package's install script would put it. */
function adoptEarlyNode() {
  var link = path.join(modules, '.bin', 'node');
  fs.mkdirSync(path.dirname(pinnedNode), { recursive: true });
  fs.mkdirSync(path.dirname(link), { recursive: true });
  fs.rmSync(link, { force: true });
  fs.symlinkSync(path.relative(path.dirname(link), pinnedNode), link);
  // node_modules may be on another file system, and a partial copy must not get the name.
  fs.copyFileSync(earlyNode, pinnedNode + '.partial');
  fs.renameSync(pinnedNode + '.partial', pinnedNode);
}

/** Install scripts stay off, because they would download or compile. So we put Node in place ourselves. */
function completeInstall(done) {
  if (runtime !== pinnedNode || (nodeRuns(pinnedNode) && !fs.existsSync(earlyNode))) return done();
  fetchNode(function () {
    try {
      adoptEarlyNode();
    } catch (error) {
      fail('cannot put Node.js into node_modules (' + error.code + '); check the disk space and permissions.');
    }
    fs.rmSync(early, { recursive: true, force: true });
    done();
  });
}

/**
 * Runs the module as if it were this process, with the same terminal and exit code. If we die, the IPC channel closes
 * and it stops too.
 */
function handOver() {
  var args = process.argv.slice(2);
  if (args.length === 0) process.exit(0);
  var env = Object.assign({}, process.env, {
    // The tools in .bin start with the first `node` on the path.
    PATH: [path.join(modules, '.bin'), path.dirname(runtime), process.env.PATH].join(path.delimiter),
    NEXT_TELEMETRY_DISABLED: '1',
    CHECKPOINT_DISABLE: '1',
  });
  var child = childProcess.spawn(runtime, [path.join(root, args[0])].concat(args.slice(1)), {
    env: env,
    stdio: ['inherit', 'inherit', 'inherit', 'ipc'],
  });
  passOn = function (signal) {
    // The terminal's Ctrl-C reaches the child anyway, and a second signal does no harm.
    child.kill(signal);
  };
  child.on('exit', function (code, signal) {
    process.exit(code === null ? signalExitCode(signal) : code);
  });
}

/** Cleans the whole environment, because Node, npm and pg read variables too, such as NODE_EXTRA_CA_CERTS. */
function dropLineEnds() {
  var hasOne = function (name) {
    return /\r$/.test(process.env[name]);
  };
  // The Dockerfile installs packages with this file alone, so load no other without need.
  if (!Object.keys(process.env).some(hasOne)) return;
  Object.assign(process.env, require('./server/line-ends.cjs').withoutLineEnds(process.env, root));
  Object.keys(process.env)
    .filter(hasOne)
    .forEach(function (name) {
      say(
        'Warning: ' +
          name +
          ' names a folder that ends in a carriage return. Stop the site, and rename it without one.',
      );
    });
}

/** Answers for every npm script, so that a question installs nothing, reads no setting and starts no work. */
function answerHelp() {
  var args = process.argv.slice(2);
  if (args.indexOf('--help') < 0 && args.indexOf('-h') < 0) return;
  var help = require('./commands/help/help.cjs').scriptHelp(args);
  console.log(help || 'Usage: node ops/bootstrap.cjs [MODULE [ARGUMENTS]]\n\nInstalls packages, then runs the module.');
  process.exit(0);
}

if (Number(process.versions.node.split('.')[0]) < leastNode)
  fail('Node.js ' + leastNode + ' or newer is required; found ' + process.versions.node + '.');
answerHelp();
dropLineEnds();
var locked = readPackages(path.join(root, 'package-lock.json'));
if (!locked) fail('cannot read package-lock.json; clone the repository or install the package again.');
if (!agree(locked[''])) fail('package.json and package-lock.json are out of sync; run npm install and commit both.');
var pinned = locked['node_modules/node'].version;
var pinnedMajor = parseInt(pinned, 10);
var runtime = ownNodeServes() ? process.execPath : pinnedNode;
listenForStops();
install(locked, function () {
  completeInstall(handOver);
});
