import type { Combination } from './choices';

export type Role = 'controller' | 'agent';

/** What one host starts, and as which user. */
export interface Launch {
  combination: Combination;
  /** The directory that holds `server`. */
  dir: string;
  user: string;
  roles: Role[];
}

export const file = (path: string, text: string): string => `cat > ${path} <<'END'\n${text.trim()}\nEND`;

export const SECRET = 'odbc-s3cret-value';
const VARIABLES = {
  TZ: 'Asia/Shanghai',
  ODBCINI: '/etc/market odbc.ini',
  FEED_PASSWORD: SECRET,
};

const workOf = ({ dir }: Launch): string => `${dir}/server/clusterDemo`;
const isCustom = ({ combination }: Launch): boolean => combination.environment === 'custom';
const extraOf = ({ combination }: Launch): string =>
  combination.options === 'extra' ? ' -maxMemSize 3 -workerNum 3' : '';

function variablesOf(launch: Launch): [string, string][] {
  const libraries = `${launch.dir}/server${isCustom(launch) ? ':/opt/odbc/lib' : ''}`;
  return Object.entries({ LD_LIBRARY_PATH: libraries, ...(isCustom(launch) && VARIABLES) });
}

const shellSettings = (launch: Launch): string[] => [
  ...variablesOf(launch).map(([name, value]) => `export ${name}="${value}"`),
  ...(isCustom(launch) ? ['umask 027', 'ulimit -S -c 2048', 'ulimit -S -s 16384'] : []),
];

function commandOf(launch: Launch, role: Role): string {
  const cluster =
    role === 'controller' ? ' -nodesFile config/cluster.nodes -clusterConfig config/cluster.cfg' : '';
  return `${launch.dir}/server/dolphindb -console 0 -mode ${role} -home data -config config/${role}.cfg -logFile log/${role}.log${cluster}${extraOf(launch)}`;
}

/** A script of the administrator's own that starts all processes of the host. */
const wrapper = (launch: Launch): string =>
  file(
    `${launch.dir}/start-all.sh`,
    [
      '#!/bin/sh',
      ...shellSettings(launch),
      `cd ${workOf(launch)}`,
      ...launch.roles.map((role) => `nohup ${commandOf(launch, role)} >> log/${role}.out 2>&1 &`),
    ].join('\n'),
  );

/** Runs a command as if typed in a terminal that is then closed. */
const typed = ({ user }: Launch, command: string): string =>
  `setsid setpriv --reuid=${user} --regid=${user} --init-groups env HOME=/home/${user} USER=${user} sh -c '${command}' </dev/null >/dev/null 2>&1`;

const unit = (name: string, service: string[]): string =>
  [
    file(
      `/etc/systemd/system/${name}.service`,
      ['[Service]', ...service, '[Install]', 'WantedBy=multi-user.target'].join('\n'),
    ),
    `systemctl daemon-reload; systemctl enable --now ${name}.service 2>/dev/null`,
  ].join('\n');

function scripts(launch: Launch): string[] {
  const names = launch.roles.map((role) => (role === 'agent' ? 'startAgent.sh' : 'startController.sh'));
  const settings = isCustom(launch) ? shellSettings(launch) : [];
  return [
    ...(extraOf(launch)
      ? names.map((name) => `sed -i 's/ > /${extraOf(launch)} > /' ${workOf(launch)}/${name}`)
      : []),
    typed(launch, [...settings, `cd ${workOf(launch)}`, ...names.map((name) => `sh ${name}`)].join('; ')),
  ];
}

const ownUnit = (launch: Launch, role: Role): string =>
  unit(`market-${role}`, [
    `User=${launch.user}`,
    `WorkingDirectory=${workOf(launch)}`,
    ...variablesOf(launch).map(([name, value]) => `Environment="${name}=${value}"`),
    ...(isCustom(launch) ? ['UMask=0027', 'LimitCORE=1048576'] : []),
    `ExecStart=${commandOf(launch, role)}`,
    'Restart=on-failure',
  ]);

function supervisord(launch: Launch): string[] {
  const programs = launch.roles.flatMap((role) => [
    `[program:market-${role}]`,
    `command=${commandOf(launch, role)}`,
    `directory=${workOf(launch)}`,
    `user=${launch.user}`,
    `environment=${variablesOf(launch)
      .map(([name, value]) => `${name}="${value}"`)
      .join(',')}`,
    ...(isCustom(launch) ? ['umask=027'] : []),
    'autorestart=true',
  ]);
  return [file('/etc/supervisor/conf.d/market.conf', programs.join('\n')), 'systemctl start supervisor'];
}

const LAUNCHERS: Record<Combination['launcher'], (launch: Launch) => string[]> = {
  scripts,
  wrapper: (launch) => [wrapper(launch), typed(launch, `sh ${launch.dir}/start-all.sh`)],
  'rc-local': (launch) => [
    wrapper(launch),
    file(
      '/etc/rc.local',
      `#!/bin/sh\nsetpriv --reuid=${launch.user} --regid=${launch.user} --init-groups sh ${launch.dir}/start-all.sh`,
    ),
    'chmod +x /etc/rc.local; systemctl daemon-reload; systemctl start rc-local.service',
  ],
  'unit-each': (launch) => launch.roles.map((role) => ownUnit(launch, role)),
  'unit-all': (launch) => [
    wrapper(launch),
    unit('market', ['Type=forking', `User=${launch.user}`, `ExecStart=/bin/sh ${launch.dir}/start-all.sh`]),
  ],
  supervisord,
};

/** Returns the commands that start the controller and agent of a host. */
export const launchCommands = (launch: Launch): string =>
  LAUNCHERS[launch.combination.launcher](launch).join('\n');

/** Stops and removes whatever a launcher has installed. */
export const removeLaunchers = `
for u in market market-controller market-agent rc-local supervisor; do
  systemctl kill -s KILL $u.service; systemctl stop $u.service
done 2>/dev/null
rm -rf /etc/systemd/system/market*.service* /etc/systemd/system/*.wants/market* /etc/rc.local /etc/supervisor/conf.d/market.conf
systemctl daemon-reload; systemctl reset-failed`;
