import { posix as path } from 'node:path';
import { quote } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';

/** A symbolic link that leads to an installation's binaries or to a directory above them. */
export interface InstallLink {
  link: string;
  target: string;
}

const VERSION = /\d+\.\d+\.\d+/;

/**
 * Returns a command that prints the links to these directories or their two parents. /proc shows resolved paths only, so it searches
 * beside each of them, and in /opt and /usr/local.
 */
export function linksCommand(programs: readonly string[]): string {
  const withParents = (dir: string) => [dir, path.dirname(dir), path.dirname(path.dirname(dir))];
  const targets = [...new Set(programs.flatMap(withParents))].filter((dir) => dir !== '/');
  if (targets.length === 0) return 'true';
  const folders = new Set([...targets.map((dir) => path.dirname(dir)), '/opt', '/usr/local']);
  const entries = [...folders].map((dir) => (dir === '/' ? '/*' : `${quote(dir)}/*`));
  return [
    `for l in ${entries.join(' ')}; do [ -L "$l" ] || continue`,
    `for d in ${targets.map(quote).join(' ')}; do [ "$l" -ef "$d" ] && printf 'link\\t%s\\t%s\\n' "$l" "$d"; done`,
    'done; true',
  ].join('\n');
}

/** Parses the output of `linksCommand`; other lines are ignored. */
export function parseLinks(output: string): InstallLink[] {
  return output.split('\n').flatMap((line) => {
    const [kind, link, target] = line.split('\t');
    return kind === 'link' && link && target ? [{ link, target }] : [];
  });
}

/** Returns evidence that versions are kept side by side: links to the installation, or else a version in its path. */
function signsOf(dir: string, links: readonly InstallLink[]): string[] {
  const own = links.filter(
    ({ target }) => `${dir}/`.startsWith(`${target}/`) || path.dirname(target) === dir,
  );
  if (own.length > 0) return own.map(({ link, target }) => `${link} -> ${target}`);
  return VERSION.test(dir) ? [dir] : [];
}

/** Returns one note that upgrades happen in place, if any installation is behind a link or named after a version. */
export function inPlaceNote(
  rule: string,
  installations: readonly { host: string; dir: string; links: readonly InstallLink[] }[],
): Finding[] {
  const lines = installations.flatMap(({ host, dir, links }) =>
    signsOf(dir, links).map((sign) => `${host}: ${sign}`),
  );
  if (lines.length === 0) return [];
  return [
    finding.warning(rule, {
      en: 'Deck upgrades in place: it installs the new version in the existing installation directory. Deck does not rename the directory or point a symbolic link at a new directory.',
      zh: 'Deck 采用原地升级：新版本写入当前目录，目录名保持不变，也不会切换符号链接。',
      seen: lines.join('\n'),
      why: {
        en: 'After an upgrade, the installation directory contains the new version, even if the directory’s name still shows the old version number.',
        zh: '升级后，目录名中的版本号将与实际版本不符，该目录中也不再是旧版本。',
      },
      remedy: {
        en: 'To return to the old version, roll back on the Maintenance → Upgrade page. While Deck manages the cluster, do not switch versions by changing a symbolic link yourself.',
        zh: '如需回退，请在“运维 → 升级”页操作。Deck 管理该集群期间，请勿手动修改符号链接来切换版本。',
        targets: ['page upgrade'],
      },
    }),
  ];
}
