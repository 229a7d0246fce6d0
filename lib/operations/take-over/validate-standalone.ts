import { valueAfter } from '@/lib/core/commands/processes';
import { setEntry } from '@/lib/core/config/edit';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { lintCluster } from '@/lib/core/lint/lint';
import { type Member, membersOf } from './clusters';
import { configsOf, kindOf, programsOf, siteWith } from './standalone-processes';

/** Options that identify a server, or that its config file cannot hold. */
const LAUNCH_OPTIONS = /^-(console|mode|home|config|logFile|localSite|script|stdoutLog)$/;

function checkSite({ host, started: { pid, config = '' }, site }: Member): Finding[] {
  const process = host.processes.find((each) => each.pid === pid);
  // A file that is missing or unreadable is reported as the cause.
  if (!process || host.files[config] === undefined) return [];
  const ports = host.evidence?.[pid]?.ports ?? [];
  if (!siteWith(process, host.files[config]) || !ports.includes(site.port))
    return [
      finding.error('TAKE-SITE', {
        en: 'The server’s localSite is invalid, or the server does not listen on that port. Without localSite, the port is 8848.',
        zh: '该单节点的 localSite 无效，或进程未监听其中的端口。未配置 localSite 时，端口为 8848。',
        file: config,
        seen: `${host.name}: PID ${pid}, LISTEN ${ports.join(', ') || '–'}`,
        remedy: {
          en: 'If the server is still starting, wait. Otherwise set localSite=host:port:alias to the values that it runs with. Then scan again.',
          zh: '若该节点仍在启动，请稍候；否则请按实际运行的值设置 localSite=主机:端口:别名。然后重新扫描。',
        },
      }),
    ];
  const configs = configsOf(process, host);
  if (configs.length < 2) return [];
  return [
    finding.warning('TAKE-WHICH-CONFIG', {
      en: `The server may have read any of several config files. Deck will show and edit ${config}.`,
      zh: `有多个配置文件可能被该单节点读取。Deck 将显示和编辑 ${config}。`,
      seen: configs.join('\n'),
      accept: 'read',
      remedy: {
        en: 'If that is the wrong file, restart the server with -config and an absolute path, then scan again.',
        zh: '若不是该文件，请用 -config 指定绝对路径并重启该节点，然后重新扫描。',
      },
    }),
  ];
}

function sharedPrograms({ host, at, started }: Member): Finding[] {
  const members = membersOf([host]);
  const others = host.processes
    .filter((each) => each.pid !== started.pid && programsOf(each) === at.programs)
    .filter((each) => !each.container && kindOf(each, host) !== 'client')
    .map(
      ({ pid, localSite }) =>
        members.find((each) => each.started.pid === pid)?.site.alias ??
        localSite?.split(':')[2] ??
        `PID ${pid}`,
    );
  if (others.length === 0) return [];
  return [
    finding.warning('TAKE-SHARED-BINARIES', {
      en: `The binaries in ${at.programs} also run ${others.join(', ')}. Deck can start, stop and configure this server separately, but cannot upgrade any of them. They also share the licence file and plugins there.`,
      zh: `${at.programs} 中的程序文件还运行着 ${others.join('、')}。Deck 可以单独启停和配置该单节点，但无法升级其中任何一个。它们还共用该目录中的授权许可文件和插件。`,
      accept: 'read',
      remedy: {
        en: 'To allow upgrades, run this server from its own copy of the binaries, with -home and -config naming its present paths. Then scan again.',
        zh: '如需升级，请为该单节点单独复制一份程序文件，用 -home 和 -config 指定现有路径后启动，然后重新扫描。',
      },
    }),
  ];
}

function sharedFiles({ host, started }: Member): Finding[] {
  const lines = membersOf([host]).flatMap(({ at, started: other, site }) =>
    (['home', 'config', 'log'] as const).flatMap((part) =>
      other !== started && !at.apart && other[part] === started[part]
        ? [`${site.alias}: ${other[part]}`]
        : [],
    ),
  );
  if (lines.length === 0) return [];
  return [
    finding.warning('TAKE-SHARED-FILES', {
      en: 'Another server uses the same home directory, config file or log. Editing or restoring a shared file affects both servers, and a shared log mixes their messages.',
      zh: '另一个节点使用相同的主目录、配置文件或日志。修改或恢复共用的文件会同时影响两者，共用的日志中也会混有两者的内容。',
      seen: lines.join('\n'),
      accept: 'read',
      remedy: {
        en: 'To separate them, give each server its own -home, -config and -logFile, then scan again.',
        zh: '如需分开，请为每个节点指定各自的 -home、-config 和 -logFile，然后重新扫描。',
      },
    }),
  ];
}

function overrides({ started: { args } }: Member): Finding[] {
  const names = args.filter(
    (arg, at) => at % 2 === 1 && /^-[a-z]\w+$/i.test(arg) && !LAUNCH_OPTIONS.test(arg),
  );
  if (names.length === 0) return [];
  return [
    finding.warning('TAKE-OPTIONS', {
      en: `The server’s command line sets ${names.join(', ')}. Deck keeps these options at a restart, but the Config tab shows and changes only the config file.`,
      zh: `该单节点的启动命令中设置了 ${names.join('、')}。Deck 重启时会保留这些选项，但“配置”页只显示和修改配置文件。`,
      remedy: {
        en: 'To manage these parameters in Deck, move them to the config file and restart the server before you take it over.',
        zh: '如需在 Deck 中管理这些参数，请在接管前将其移入配置文件并重启该节点。',
      },
    }),
  ];
}

function otherLicence({ host, at, started: { pid, home } }: Member): Finding[] {
  if (!host.evidence?.[pid]?.ownLicence) return [];
  return [
    finding.warning('TAKE-HOME-LICENCE', {
      en: `The server may use the licence in ${home}, but Deck reads and replaces only the one in ${at.programs}.`,
      zh: `该单节点可能使用 ${home} 中的授权许可，而 Deck 只读取和替换 ${at.programs} 中的授权许可。`,
      remedy: {
        en: 'Keep the licence beside the binaries, and make dolphindb.lic in the home directory a symbolic link to it.',
        zh: '请将授权许可放在程序目录中，并把主目录中的 dolphindb.lic 改为指向它的符号链接。',
      },
    }),
  ];
}

/** The server runs with these faults, and the Config tab can fix them afterwards, so none blocks. */
function lint({ host, started: { config = '', args } }: Member, version?: string): Finding[] {
  const text = host.files[config];
  if (text === undefined) return [];
  const site = valueAfter(args, '-localSite');
  const files = { 'dolphindb.cfg': site ? setEntry('dolphindb.cfg', text, 'localSite', site) : text };
  return lintCluster({ files, version, now: new Date() }).flatMap((each): Finding[] =>
    each.severity === 'info' ? [] : [{ ...each, severity: 'warning', file: config }],
  );
}

/** Returns the findings that only a standalone server can have. `version` is known after signing in. */
export function validateStandalone(server: Member, version?: string): Finding[] {
  const checks = [checkSite, sharedPrograms, sharedFiles, overrides, otherLicence];
  return [...checks.flatMap((check) => check(server)), ...lint(server, version)];
}
