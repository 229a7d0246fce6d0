import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { deckVersion } from '@/lib/core/version';
import { prepareStart, type Settings, serverSettings, startMessage } from '@/server/start.mjs';
import { supervise } from '@/server/supervise.mjs';
import { dataDirectory } from './data-directory';
import { appDir, isBuilt } from './installation';
import type { Invocation } from './invocation';
import type { Flags } from './usage';
import { UsageError } from './usage-error';

/** Returns the server's environment, with flags overriding variables; throws a UsageError for a setting that cannot work. */
export function settingsFrom(flags: Flags): Settings {
  const { host: HOST = process.env.HOST, port: PORT = process.env.PORT } = flags;
  const env = { ...process.env, HOST, PORT, DECK_DATA: dataDirectory(flags) };
  try {
    return serverSettings(env, process.cwd());
  } catch (error) {
    throw new UsageError(error instanceof Error ? error.message : String(error));
  }
}

const load = (file: string): Promise<unknown> => import(pathToFileURL(path.join(appDir, file)).href);

/** Migrates the data directory and runs the server in this process, until a signal stops it. */
export async function serve({ flags }: Invocation): Promise<number> {
  const given = settingsFrom(flags);
  Object.assign(process.env, given);
  if (!isBuilt) {
    // A checkout may have to be built first.
    await load('scripts/start.mjs');
    return 0;
  }
  const settings = await prepareStart(appDir, given);
  if (!settings) return 1;
  console.log(startMessage(deckVersion, settings));
  // Next's standalone server listens on HOSTNAME.
  Object.assign(process.env, settings, { HOSTNAME: settings.HOST, NODE_ENV: 'production' });
  if (settings.DECK_DATABASE_URL) {
    // A Deck that loses its lease exits, so something must restart it.
    const preload = pathToFileURL(path.join(appDir, 'server/preload.mjs')).href;
    supervise(['--import', preload, 'server.js'], { cwd: appDir, env: process.env });
    return 0;
  }
  await load('server/preload.mjs');
  await load('server.js');
  return 0;
}
