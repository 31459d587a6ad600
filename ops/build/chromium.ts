/**
 * Finds a browser for the tests: the machine's own, or Debian's if we may install it. Playwright's own would be a
 * download.
 */
import { spawn } from 'node:child_process';
import { accessSync, constants, existsSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { OperatorError } from '#contract/command/failure.ts';
import { withStep } from './progress.cjs';

/** The headless shell comes first, because it takes an eighth less CPU time for the same pages. */
const names = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome-stable', 'google-chrome'];
const applications = [
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
];

const runs = (file: string): boolean => {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
};

/** CHROMIUM_PATH, or the first Chromium or Chrome of the machine. */
export function findChromium(env: Record<string, string | undefined> = process.env): string | undefined {
  if (env.CHROMIUM_PATH) {
    if (runs(env.CHROMIUM_PATH)) return env.CHROMIUM_PATH;
    throw new OperatorError(`CHROMIUM_PATH points to ${env.CHROMIUM_PATH}, which cannot be run.`);
  }
  const folders = [...(env.PATH ?? '').split(delimiter), '/usr/bin', '/usr/local/bin', '/snap/bin'];
  return [...names.flatMap((name) => folders.map((folder) => join(folder, name))), ...applications].find(runs);
}

/** By the names in /etc/os-release. Ubuntu comes before Debian, which it is like, but whose package it lacks. */
const installCommands = {
  ubuntu: 'sudo snap install chromium',
  debian: 'sudo apt-get update && sudo apt-get install -y chromium-headless-shell',
  fedora: 'sudo dnf install -y chromium',
  suse: 'sudo zypper install -y chromium',
  arch: 'sudo pacman -S chromium',
  darwin: 'brew install --cask google-chrome',
};

/** What to do without a browser. `osRelease` is the text of /etc/os-release. */
export function chromiumAdvice(platform: string, osRelease: string): string {
  const ids = osRelease.split('\n').filter((line) => /^ID(_LIKE)?=/.test(line));
  const systems = [platform, ...ids.flatMap((line) => line.split(/[="' ]/))];
  const command = Object.entries(installCommands).find(([system]) => systems.includes(system))?.[1];
  const how = command ? `with:\n  ${command}` : 'from your system’s packages.';
  return `found no Chromium, and could not install it. Set CHROMIUM_PATH, or install it ${how}`;
}

/** Resolves to whether it worked. It never asks for a password. */
function aptGet(...args: string[]): Promise<boolean> {
  const [program, ...before] = process.getuid?.() === 0 ? ['apt-get'] : ['sudo', '-n', 'apt-get'];
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  return new Promise((resolve) => {
    spawn(program!, [...before, ...args], { env, stdio: 'ignore' })
      .once('error', () => resolve(false))
      .once('close', (code) => resolve(code === 0));
  });
}

/** Finds Chromium or installs Debian's. If neither works, throws an OperatorError that says how to install it. */
export async function requireChromium(log: (line: string) => void): Promise<string> {
  return (
    findChromium() ??
    withStep('Installing Chromium from Debian', log, async () => {
      if (await aptGet('update', '-q'))
        await aptGet('install', '-qy', '--no-install-recommends', 'chromium-headless-shell');
      const installed = findChromium();
      if (installed) return installed;
      const osRelease = existsSync('/etc/os-release') ? readFileSync('/etc/os-release', 'utf8') : '';
      throw new OperatorError(chromiumAdvice(process.platform, osRelease));
    })
  );
}
