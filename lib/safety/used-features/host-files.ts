// Features that need a file on each host, of which Deck has no copy.
import { finding } from '@/lib/core/findings/make-finding';
import { changedSpec } from '@/lib/core/topology/change-nodes';
import { holdsData, holdsMetadata } from '@/lib/core/topology/roles';
import { effectiveSetting } from '@/lib/core/topology/settings';
import type { ClusterSpec, NodeSpec } from '@/lib/core/topology/spec';
import { usesLicenceServer } from '@/lib/safety/next-start/licence-server';
import type { Check, Intent } from './check';

/** Returns the hosts on which a feature is needed only after the change. */
function newHosts({ spec, change }: Intent, uses: (spec: ClusterSpec, node: NodeSpec) => boolean): string[] {
  if (!change) return [];
  const hostsOf = (each: ClusterSpec): string[] =>
    each.nodes.flatMap((node) => (uses(each, node) ? node.host : []));
  const before = hostsOf(spec);
  return [...new Set(hostsOf(changedSpec(spec, change)))].filter((host) => !before.includes(host));
}

const isLicensed = (spec: ClusterSpec, { alias }: NodeSpec): boolean =>
  usesLicenceServer({
    useLicenseServer: effectiveSetting(spec, alias, 'useLicenseServer'),
    licenseServerSite: effectiveSetting(spec, alias, 'licenseServerSite'),
  });

export const licenceOnNewHosts: Check = (intent) => {
  const hosts = newHosts(intent, isLicensed);
  if (hosts.length === 0) return [];
  return [
    finding.warning('SETUP-LICENCE-SERVER', {
      en: `The new nodes on ${hosts.join(', ')} get their licence from a licence server. They start only if it has cores and memory to spare. With useLicenseServer, they also need the file licenseServer.lic, which Deck does not copy.`,
      zh: `${hosts.join('、')} 上的新节点将从 License Server 获取授权。只有当它有足够的剩余核数和内存时，节点才能启动。若启用了 useLicenseServer，节点还需要 licenseServer.lic 文件，而 Deck 不会复制该文件。`,
      covers: hosts,
      accept: 'read',
      remedy: {
        en: 'As an administrator of the licence server, call getLicenseServerResourceInfo there. If a new node does not start, copy the file from another host’s installation, and resume the run.',
        zh: '请以管理员身份在 License Server 上调用 getLicenseServerResourceInfo，检查剩余资源。若新节点无法启动，请从其他主机的安装目录复制该文件，然后继续执行任务。',
      },
    }),
  ];
};

export const licenceFileUnused: Check = ({ spec }) => {
  const aliases = spec.nodes.flatMap((node) => (isLicensed(spec, node) ? node.alias : []));
  if (aliases.length === 0) return [];
  return [
    finding.warning('LICENCE-FROM-SERVER', {
      en: 'These nodes get their licence from a licence server, so a new licence file on their hosts does not change it.',
      zh: '以下节点从 License Server 获取授权，更换其主机上的授权许可文件不会改变其授权。',
      seen: aliases.join(', '),
      accept: 'read',
      remedy: {
        en: 'Replace the licence on the licence server instead.',
        zh: '请改为在 License Server 上更换授权许可。',
      },
    }),
  ];
};

export const keysOnNewHosts: Check = (intent) => {
  // A move takes the keys along.
  const isMoved = ({ alias }: NodeSpec): boolean => intent.change?.remove.includes(alias) ?? false;
  const hosts = newHosts(
    intent,
    (spec, node) =>
      (holdsData(node) || holdsMetadata(node)) &&
      (spec === intent.spec || !isMoved(node)) &&
      Boolean(effectiveSetting(spec, node.alias, 'TDEKeyDir')),
  );
  if (hosts.length === 0) return [];
  return [
    finding.warning('SETUP-TDE-KEYS', {
      en: `This cluster encrypts data at rest, and Deck does not copy its keys (TDEKeyDir) to ${hosts.join(', ')}. Without them, the new nodes cannot use encrypted tables.`,
      zh: `本集群启用了静态数据加密，而 Deck 不会将密钥（TDEKeyDir）复制到 ${hosts.join('、')}。缺少密钥时，新节点无法使用加密表。`,
      covers: hosts,
      accept: 'read',
      remedy: {
        en: 'First copy the key files to the same directory on these hosts.',
        zh: '请先将密钥文件复制到这些主机的相同目录。',
      },
    }),
  ];
};
