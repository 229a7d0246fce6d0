// npm start: prepares what is missing or stale, migrates the database and serves Deck on one port.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { migrate, serverSettings, startMessage } from '../server/start.mjs';
import { supervise } from '../server/supervise.mjs';
import {
  buildWhenStale,
  checkNode,
  fail,
  generateClient,
  generateCodeReference,
  installPackages,
  root,
} from './prepare.mjs';

const dev = process.argv.includes('--dev');

/** Exits on a setting that cannot work, before minutes are spent on a build. */
function readSettings() {
  try {
    return serverSettings({ ...process.env, DECK_DATA: process.env.DECK_DATA || './data' }, root);
  } catch (error) {
    return fail(error.message);
  }
}

checkNode();
const settings = readSettings();
installPackages();
generateClient();
if (dev) generateCodeReference();
else buildWhenStale();
// Only this user may access the database and its side files.
process.umask(0o077);
if (!migrate(root, settings)) process.exit(1);

const { version } = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8'));
console.log(startMessage(version, settings));
const preload = pathToFileURL(path.join(root, 'server/preload.mjs')).href;
const next = [
  'node_modules/next/dist/bin/next',
  dev ? 'dev' : 'start',
  '-p',
  settings.PORT,
  '-H',
  settings.HOST,
];
supervise(['--import', preload, ...next], {
  cwd: root,
  env: { ...settings, NODE_ENV: dev ? 'development' : 'production' },
});
