import 'server-only';
import { dequal } from 'dequal';
import { canBeOwn, nodesIn } from '@/lib/cluster/records/layout';
import { getCluster } from '@/lib/cluster/records/queries';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { type ClusterView, InstallDir } from '@/lib/cluster/records/schemas';
import { nextSpec } from '@/lib/cluster/revisions/next-spec';
import { readOverrides } from '@/lib/cluster/revisions/read-overrides';
import { newestApplied } from '@/lib/cluster/revisions/store';
import { parameter } from '@/lib/core/config/catalogue';
import type { Text } from '@/lib/core/text';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { forNodes, ofMember } from '@/lib/inventory/hosts/node-address';
import { changedImages, containerReport } from '@/lib/operations/container-repair/report';
import { db } from '@/lib/platform/db/client';
import { outsideEdits } from './compare';
import { exportedSpec, namedHosts } from './export-spec';
import { settingKey } from './fields';
import { exportedOptions } from './options';
import { ClusterFile, PASSWORD_VARIABLE } from './schema';

const readStored = (id: string) =>
  db().cluster.findUniqueOrThrow({
    where: { id },
    include: {
      package: true,
      licence: true,
      backupPolicies: { orderBy: { name: 'asc' } },
      hosts: { include: { host: { include: { credential: true, via: true } } } },
    },
  });
type Stored = Awaited<ReturnType<typeof readStored>>;
type Host = Stored['hosts'][number]['host'];

/** A stored credential is tied to its hosts' addresses, so the file describes the login instead of naming it. */
function loginOf({ credential }: Host, number: number): object {
  const secret = (name: string) => ({ env: `DECK_SSH_${name}${number > 1 ? `_${number}` : ''}` });
  return {
    user: credential.username,
    ...(credential.kind === 'key' ? { privateKey: secret('PRIVATE_KEY') } : { password: secret('PASSWORD') }),
    ...(credential.passphraseSealed && { passphrase: secret('PASSPHRASE') }),
    ...(credential.sudo !== 'none' && { sudo: credential.sudo }),
    ...(credential.sudoPasswordSealed && { sudoPassword: secret('SUDO_PASSWORD') }),
    ...(credential.workAs && { workAs: credential.workAs }),
  };
}

function hostsOf(spec: ClusterSpec, stored: Stored, withLogins: boolean): object {
  const rows = spec.hosts.map(({ address }) =>
    stored.hosts.map(ofMember).find((host) => forNodes(host).address === address),
  );
  const credentials = [...new Set(rows.flatMap((row) => row?.credentialId ?? []))];
  const first = rows.find(Boolean);
  const hosts = spec.hosts.map((host, index) => {
    const row = rows[index];
    if (!row) return host;
    const number = credentials.indexOf(row.credentialId) + 1;
    const ssh = {
      ...(withLogins && number > 1 && loginOf(row, number)),
      ...(row.address !== host.address && { address: row.address }),
      ...(row.port !== 22 && { port: row.port }),
      ...(withLogins && row.via && { via: row.via.name }),
      ...((row.nodePorts !== 'direct' || row.via) && { nodePorts: row.nodePorts }),
      ...(row.allowPlain && { allowPlain: true }),
    };
    return { ...host, hostKey: row.hostKey ?? undefined, ...(!dequal(ssh, {}) && { ssh }) };
  });
  return { ssh: withLogins && first ? loginOf(first, 1) : undefined, hosts };
}

/** Returns the image that all containers have, if it is not the recorded one. */
function imageInUse({ id, package: pack }: Stored): string | undefined {
  const [image, other] = containerReport(id).images;
  return !other && image !== pack?.fileName && changedImages(id).length > 0 ? image : undefined;
}

function packageOf({ package: pack }: Stored): ClusterFile['package'] {
  if (!pack) return undefined;
  const { version, variant, arch, sha256, source } = pack;
  if (pack.image) return { image: pack.fileName };
  return {
    version,
    arch,
    ...(variant && { variant }),
    ...(source === 'upload' && sha256 ? { sha256 } : { download: true }),
  };
}

async function policiesOf({ backupPolicies }: Stored): Promise<object[]> {
  const targets = await db().offsiteTarget.findMany({ select: { id: true, name: true } });
  const { shape } = ClusterFile.shape.backupPolicies.unwrap().element;
  return backupPolicies.map((policy) => ({
    ...Object.fromEntries(Object.entries(policy).filter(([key]) => key in shape)),
    offsiteTarget: targets.find(({ id }) => id === policy.offsiteTargetId)?.name,
  }));
}

const listing = (names: string[], { en, zh }: Text): Text[] => {
  const list = [...new Set(names)].join(', ');
  return list ? [{ en: `${en}: ${list}`, zh: `${zh}：${list}` }] : [];
};

/** Returns the settings that may not work unchanged on other hosts. */
function settingNotes(spec: ClusterSpec): Text[] {
  const entries = [
    ...[
      spec.controllerSettings,
      spec.agentSettings,
      ...spec.nodes.map(({ settings }) => settings ?? {}),
    ].flatMap((each) => Object.entries(each)),
    ...spec.nodeSettings.map((line) => [settingKey(line), line.value] as const),
  ];
  const addresses = new Set(spec.hosts.map(({ address }) => address));
  const withAddress = entries.filter(([, value]) =>
    value.split(/[^\w.-]+/).some((word) => addresses.has(word)),
  );
  const withFiles = entries.filter(([key, value]) =>
    /(preloadModules|enableHTTPS)$/.test(key) ? !/^(0|false)$/i.test(value) : /\.dos$/.test(value),
  );
  return [
    ...listing(
      entries.map(([key]) => key).filter((key) => !parameter(key.split('.').at(-1) ?? '')),
      {
        en: 'Deck does not know these parameters. For a copy, remove them and set them after the deployment',
        zh: 'Deck 不认识以下参数。复制集群时请先删除，部署后再设置',
      },
    ),
    ...listing(
      withAddress.map(([key]) => key),
      {
        en: 'For other hosts, also change the addresses in these settings',
        zh: '部署到其他主机时，还须修改以下配置项中的地址',
      },
    ),
    ...listing(
      withFiles.map(([key]) => key),
      {
        en: 'These settings need plugins, scripts or certificates, which a cluster file does not carry',
        zh: '以下配置项依赖插件、脚本或证书，而集群文件不包含这些内容',
      },
    ),
  ];
}

/** Returns what the running cluster has beyond its spec. */
async function liveNotes(cluster: ClusterView, stored: Stored): Promise<Text[]> {
  if (!cluster.deployed) return [];
  const { installations } = await resolveCluster(cluster.id);
  const [{ drift, unchecked }, overrides] = await Promise.all([
    outsideEdits(cluster),
    readOverrides(installations.flatMap(nodesIn)),
  ]);
  const revision = await newestApplied(cluster.id);
  const image = imageInUse(stored);
  const lacking = drift.filter((entry) => !image || !entry.includes(`→ ${image}`));
  const partial = revision && !nextSpec(cluster.spec, revision.documents)?.complete;
  return [
    ...unchecked,
    ...listing(lacking, {
      en: 'The file lacks these edits, which were made outside Deck',
      zh: '文件不包含以下在 Deck 之外所做的修改',
    }),
    ...listing(
      overrides.map(({ alias, name }) => `${alias} -${name}`),
      { en: 'The file lacks these command-line options', zh: '文件不包含以下命令行参数' },
    ),
    ...(partial
      ? [
          {
            en: 'Some lines of the config files differ from what this file generates. Compare "deck render" with "deck config pull".',
            zh: '配置文件中有些行与此文件生成的内容不同。请比较“deck render”与“deck config pull”的结果。',
          },
        ]
      : []),
  ];
}

/** Returns the cluster file of a cluster or draft, without secrets, and notes on what it cannot reproduce. Throws NOT-FOUND. */
export async function exportCluster(
  id: string,
  withLogins: boolean,
): Promise<{ file: ClusterFile; notes: Text[] }> {
  const cluster = await getCluster(id);
  const stored = await readStored(id);
  const { name, environment, installDir } = cluster;
  const spec = { ...cluster.spec, hosts: namedHosts(cluster) };
  const live = await liveNotes(cluster, stored);
  const image = imageInUse(stored);
  const file = ClusterFile.parse({
    name,
    environment,
    package: image ? { image } : packageOf(stored),
    licence: stored.licence ? { sha256: stored.licence.sha256 } : undefined,
    adminPassword: { env: PASSWORD_VARIABLE },
    installDir: canBeOwn(installDir) ? InstallDir.safeParse(installDir).data : undefined,
    ...hostsOf(spec, stored, withLogins),
    ...exportedSpec(spec),
    options: await exportedOptions(cluster),
    backupPolicies: await policiesOf(stored),
  });
  const unknown = (['package', 'licence', 'installDir'] as const).filter(
    (key) => !file[key] && !(key === 'licence' && cluster.image),
  );
  const notes = [
    ...listing(unknown, {
      en: 'Deck has no usable value for these keys, so add them yourself',
      zh: 'Deck 没有以下键的可用值，请自行补充',
    }),
    ...(withLogins
      ? []
      : [
          {
            en: 'SSH logins and jump hosts are left out, because they need a token for all clusters.',
            zh: '未导出 SSH 登录信息和跳板机，因为这需要适用于全部集群的令牌。',
          },
        ]),
    ...settingNotes(spec),
    ...live,
  ];
  return { file, notes };
}
