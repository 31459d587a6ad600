import { expect, test } from 'vitest';
import { chromiumAdvice } from './chromium.ts';

test.each([
  ['linux', 'ID=debian', 'sudo apt-get update && sudo apt-get install -y chromium-headless-shell'],
  ['linux', 'ID=ubuntu\nID_LIKE=debian', 'sudo snap install chromium'],
  ['linux', 'NAME="Fedora Linux"\nVERSION_ID=42\nID=fedora', 'sudo dnf install -y chromium'],
  ['linux', 'ID="opensuse-leap"\nID_LIKE="suse opensuse"', 'sudo zypper install -y chromium'],
  ['linux', 'ID_LIKE=arch\nID=manjaro', 'sudo pacman -S chromium'],
  ['darwin', '', 'brew install --cask google-chrome'],
])('on %s with %j, the advice ends in the one command that installs a browser', (platform, release, command) => {
  expect(chromiumAdvice(platform, release).split('\n').slice(1)).toEqual([`  ${command}`]);
});

test('on an unknown system, the advice guesses no command', () => {
  expect(chromiumAdvice('linux', 'ID=nixos')).toMatch(/CHROMIUM_PATH.*your system’s packages\.$/);
});
