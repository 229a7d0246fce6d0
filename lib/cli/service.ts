import path from 'node:path';
import { show } from '@/lib/core/show';
import { dataDirectory, SERVICE_DATA } from './data-directory';
import { installDir, isBuilt } from './installation';
import type { Invocation } from './invocation';
import { settingsFrom } from './serve';
import { UsageError } from './usage-error';

/** The caller's environment variables that are passed to the service. DECK_NEW_KEY is for one start only, and logins are for other commands. */
const PASSED_ON =
  /^(DECK_(?!NEW_KEY$|LAUNCHER$|TOKEN$|\w*PASS(WORD|PHRASE))\w+|NODE_EXTRA_CA_CERTS|(HTTPS?|NO)_PROXY|(https?|no)_proxy)$/;

/** Any user can read a unit file, so these go into a file that only root can read. */
const isSecret = (name: string): boolean =>
  /^DECK_(DATABASE_URL|HEARTBEAT_URL)$/.test(name) ||
  (/^https?_proxy$/i.test(name) && Boolean(process.env[name]?.includes('@')));
const SECRETS_FILE = '/etc/deck.env';

/** Quotes one word for a unit file, where `%` starts a specifier. */
function quote(word: string): string {
  if (/\p{Cc}/u.test(word))
    throw new UsageError({
      en: `a unit file cannot hold control characters: ${show(word)}`,
      zh: `单元文件不能包含控制字符：${show(word)}`,
    });
  const text = word.replaceAll('%', '%%');
  return /^[\w%+,./:=@-]+$/.test(text) ? text : `"${text.replace(/["\\]/g, '\\$&')}"`;
}

/**
 * Uses the path as invoked, without resolving links, so that pointing a link at a newer release upgrades the
 * service.
 */
function command(): string[] {
  if (!isBuilt) return [process.execPath, path.join(installDir, 'scripts/start.mjs')];
  const launcher = process.env.DECK_LAUNCHER;
  return [...(launcher ? [launcher] : [process.execPath, process.argv[1] as string]), 'serve'];
}

/** Prints a systemd unit that runs this installation with the flags, DECK_ variables and proxy variables of this call. */
export async function service({ flags }: Invocation): Promise<number> {
  const { user = 'deck' } = flags;
  if (!/^\w[\w.-]*$/.test(user))
    throw new UsageError({ en: `not a user name: ${show(user)}`, zh: `不是有效的用户名：${show(user)}` });
  const data = dataDirectory({ data: flags.data || process.env.DECK_DATA || SERVICE_DATA });
  const settings = settingsFrom({ ...flags, data });
  const given = Object.keys(process.env).filter((name) => PASSED_ON.test(name) && process.env[name]);
  const names = new Set(['DECK_DATA', 'HOST', 'PORT', ...given.filter((name) => !isSecret(name)).sort()]);
  const secrets = given.filter(isSecret);
  const isState = /^\/var\/lib\/[\w.-]+$/.test(data);
  const lines = [
    '# Save as /etc/systemd/system/deck.service, then run:',
    `#   id ${user} || useradd --system --user-group --shell /usr/sbin/nologin ${user}`,
    ...(isState ? [] : [`#   install -d -m 700 -o ${user} ${quote(data)}`]),
    ...secrets.map((name) => `#   add the line ${name}=... to ${SECRETS_FILE} (owner root, mode 600)`),
    '#   systemctl daemon-reload && systemctl enable --now deck',
    '[Unit]',
    'Description=DolphinDB Deck',
    'After=network-online.target',
    'Wants=network-online.target',
    '',
    '[Service]',
    `User=${user}`,
    ...[...names].map((name) => `Environment=${quote(`${name}=${settings[name]}`)}`),
    ...(secrets.length > 0 ? [`EnvironmentFile=${SECRETS_FILE}`] : []),
    `ExecStart=${command().map(quote).join(' ')}`,
    // Without HTTPS there is nothing to reload, and SIGHUP would stop Deck.
    ...(settings.DECK_TLS_CERT ? ['ExecReload=/bin/sh -c "kill -HUP $MAINPID"'] : []),
    ...(Number(settings.PORT) < 1024 ? ['AmbientCapabilities=CAP_NET_BIND_SERVICE'] : []),
    ...(isState ? [`StateDirectory=${path.basename(data)}`, 'StateDirectoryMode=0700'] : []),
    'KillMode=mixed',
    'TimeoutStopSec=30',
    'Restart=on-failure',
    'RestartSec=5',
    'UMask=0077',
    'NoNewPrivileges=yes',
    '',
    '[Install]',
    'WantedBy=multi-user.target',
  ];
  process.stdout.write(`${lines.join('\n')}\n`);
  return 0;
}
