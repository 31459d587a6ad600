/*
 * Every npm script runs this first, on the machine's own Node. It installs the packages that one of our modules needs,
 * if they are missing or outdated. Then it runs the module with the Node that package.json pins, or with the machine's
 * if that is the same release or a later one of its major version.
 *
 *     node ops/bootstrap.cjs ops/start.ts [arguments]
 *     node ops/bootstrap.cjs [--install judge|author|live|site|all]      only installs
 *
 * It is written in ES5, so that even a very old Node gets far enough to say that it is too old.
 */
'use strict';

var leastNode = 18;
var childProcess = require('child_process');
var fs = require('fs');
var os = require('os');
var path = require('path');

var root = path.join(__dirname, '..');
var args = process.argv.slice(2);
var onlyInstalls = args.length === 0 || args[0] === '--install';

/** One line, no stack, a non-zero exit. */
function fail(line, exitCode) {
  console.error('quorum-dojo: ' + line);
  process.exit(exitCode || 1);
}

/** Forwards a signal to the install, or to the module that we handed over to. */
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

function install(needs) {
  var stopping = new AbortController();
  passOn = function () {
    stopping.abort();
  };
  return require('./install/install.cjs').install(root, needs, stopping.signal);
}

function explainFailedInstall(error) {
  if (told) process.exit(signalExitCode(told));
  if (error.syscall)
    fail('cannot install packages in ' + root + ' (' + error.code + '); check the disk space and permissions.');
  // A pipe takes 64 KiB at a time and exiting drops the rest, so wait until all is written.
  process.stderr.write((error.output || '') + 'quorum-dojo: ' + error.message + '\n', function () {
    process.exit(1);
  });
}

/**
 * Lets our processes keep their compiled code, as a short command spends most of its life on stripping types and
 * compiling. Node checks each entry against its source, and does without a cache that it cannot write. Only the code's
 * owner gets one, or root would leave files that the owner cannot delete.
 */
function compileCache() {
  var isOwner = process.getuid && process.getuid() === fs.statSync(root).uid;
  return isOwner ? { NODE_COMPILE_CACHE: path.join(root, '.data-compiled') } : {};
}

/**
 * Runs the module as if it were this process, with the same terminal and exit code. If we die, the IPC channel closes
 * and it stops too.
 */
function handOver(runtime) {
  if (told) process.exit(signalExitCode(told));
  if (onlyInstalls) process.exit(0);
  var env = Object.assign(compileCache(), process.env, {
    // The tools in .bin start with the first `node` on the path.
    PATH: [path.join(root, 'node_modules', '.bin'), path.dirname(runtime), process.env.PATH].join(path.delimiter),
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
  // The Dockerfile installs packages before it copies that module, so load it only if needed.
  if (!Object.keys(process.env).some(hasOne)) return;
  Object.assign(process.env, require('./server/line-ends.cjs').withoutLineEnds(process.env, root));
  Object.keys(process.env)
    .filter(hasOne)
    .forEach(function (name) {
      console.error(
        'Warning: ' +
          name +
          ' names a folder that ends in a carriage return. Stop the site, and rename it without one.',
      );
    });
}

/** Answers for every npm script, so that a question installs nothing, reads no setting and starts no work. */
function answerHelp() {
  if (args.indexOf('--help') < 0 && args.indexOf('-h') < 0) return;
  var scripts = require('./commands/help/help.cjs');
  var call = scripts.scriptCall(args);
  var help = call && scripts.helpText(call);
  console.log(help || 'Usage: node ops/bootstrap.cjs [MODULE [ARGUMENTS]]\n\nInstalls packages, then runs the module.');
  process.exit(0);
}

/** Whether npm ran this very command. A command that another script starts inherits that script's variables. */
function isNpmScript() {
  return ('exec node ops/bootstrap.cjs ' + args.join(' ') + ' ').indexOf(process.env.npm_lifecycle_script + ' ') === 0;
}

/**
 * npm keeps the flags before `--`, and leaves the user's folder for the project's. A learner's command goes back, as
 * it may start the learner's program. The others stay, for the paths in settings, and use contract/command/user-path.ts.
 */
function undoNpm() {
  var call = require('./commands/help/help.cjs').scriptCall(args);
  if (!call) return;
  var isForLearners = call.name in require('./commands/help/usages.cjs').forLearners;
  var restored = require('./commands/help/restore-flags.cjs').restoreFlags(call);
  // To a caller of grade, 1 would mean that the solution is wrong.
  if (restored.refusal) fail(restored.refusal, isForLearners ? 2 : 1);
  if (restored.warning) console.error(restored.warning);
  args = args.slice(0, args.length - call.given.length).concat(restored.args);
  if (!isForLearners) return;
  try {
    process.chdir(process.env.INIT_CWD || '.');
  } catch (error) {
    fail('cannot enter ' + process.env.INIT_CWD + ' (' + error.code + '); run the command from another folder.', 2);
  }
}

if (Number(process.versions.node.split('.')[0]) < leastNode)
  fail('Node.js ' + leastNode + ' or newer is required; found ' + process.versions.node + '.');
answerHelp();
dropLineEnds();
if (isNpmScript()) undoNpm();
else process.env.INIT_CWD = process.cwd();
listenForStops();
var needs = onlyInstalls ? args[1] || 'all' : require('./install/needs.cjs').needsOf(path.normalize(args[0]));
install(needs).then(handOver, explainFailedInstall);
