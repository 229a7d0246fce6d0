import 'server-only';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Text } from '@/lib/core/text';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { obstacles, type Situation } from './obstacles';
import { type DeployOptions, OPTION_NAMES, type OptionName, type OptionState } from './schema';
import { addedSettings, lacksWebWorkers, withSettings, withWebWorkers } from './settings';
import { storedOptions } from './store';
import { type SurveyedHost, surveyHosts } from './survey';

export interface Choice {
  states: OptionState[];
  /** What this run sets up. */
  on: DeployOptions;
  /** What to store for the next attempt, and for hosts that join later. */
  remembered: DeployOptions;
  hosts: SurveyedHost[];
  version: string;
  /** The run adds `webWorkerNum`. */
  webWorkers?: boolean;
  /** The spec with the added settings, if there are any. */
  spec?: ClusterSpec | undefined;
  findings: Finding[];
}

const refused = (name: OptionName, why: Text): Finding =>
  finding.error('DEPLOY-OPTION', {
    en: `Deck cannot apply the option ${name}. ${why.en}`,
    zh: `Deck 无法应用选项 ${name}。${why.zh}`,
    remedy: {
      en: `Remove the cause, or leave out options.${name}.`,
      zh: `请排除该原因，或去掉 options.${name}。`,
    },
  });

const noServices = (why: Text): Finding =>
  finding.info('DEPLOY-NO-SERVICES', {
    en: `After a host reboots, its nodes stay down until you start them. ${why.en}`,
    zh: `主机重启后，其上的节点不会自动启动，须手动启动。${why.zh}`,
    remedy: {
      en: 'To start them at boot, every host needs systemd and a login with sudo. You can install the services after the deployment.',
      zh: '如需开机自动启动，每台主机都须使用 systemd，且登录用户有 sudo 权限。也可在部署后再安装系统服务。',
      targets: ['operation services-install'],
    },
  });

const needsRoot = ({ address, user }: SurveyedHost): Finding =>
  finding.error('DEPLOY-HOST-USER', {
    en: `Containers need root, but Deck works as ${user} on ${address}.`,
    zh: `容器需要 root，但 Deck 在 ${address} 上以 ${user} 操作。`,
    host: address,
    remedy: { en: 'Choose a ZIP package or another host.', zh: '请改用 ZIP 安装包或其他主机。' },
  });

function uncheckedFindings({ address, unchecked }: SurveyedHost): Finding[] {
  if (!unchecked) return [];
  return [
    finding.warning('DEPLOY-OPTIONS-UNCHECKED', {
      en: `Deck could not check which options ${address} allows. ${unchecked.because.en}`,
      zh: `Deck 无法检查 ${address} 支持哪些选项。${unchecked.because.zh}`,
      host: address,
      seen: unchecked.seen,
      remedy: {
        en: 'Restore the connection to the host, then review the deployment again.',
        zh: '请恢复与该主机的连接，然后重新检查部署。',
      },
    }),
  ];
}

/**
 * Every option is on unless it is declined or has an obstacle. One that is asked for despite an obstacle is an error.
 * Without `options`, those that the last attempt declined stay off. Pure.
 */
export function choose(
  situation: Situation,
  options: DeployOptions | undefined,
  earlier: DeployOptions,
): Choice {
  const { spec, version, hosts, containers } = situation;
  const added: Partial<Record<OptionName, object>> = addedSettings(spec, version);
  const findings = containers ? hosts.filter(({ dedicated }) => dedicated).map(needsRoot) : [];
  findings.push(...hosts.flatMap(uncheckedFindings));
  const remembered: DeployOptions = {};
  const states = OPTION_NAMES.map((name): OptionState => {
    const obstacle = obstacles[name](situation);
    const wanted = (options ?? earlier)[name] !== false;
    if (!obstacle || obstacle.needless) remembered[name] = wanted;
    else if (options?.[name]) findings.push(refused(name, obstacle));
    else if (wanted && name === 'services') findings.push(noServices(obstacle));
    const lines = Object.entries(added[name] ?? {}).map((entry) => entry.join('='));
    return { name, on: wanted && !obstacle, obstacle, lines };
  });
  const on: DeployOptions = Object.fromEntries(states.map((state) => [state.name, state.on]));
  const webWorkers = lacksWebWorkers(spec);
  const adds = on.autoRestart || on.logRetention || webWorkers;
  const changed = adds ? withWebWorkers(withSettings(spec, version, on)) : undefined;
  return { states, on, remembered, hosts, version, findings, webWorkers, spec: changed };
}

/** Asks the hosts what they allow, and changes nothing. On the `freed` hosts, the run first gives up the dedicated user. */
export async function chooseOptions(
  cluster: ResolvedCluster,
  version: string,
  asked: DeployOptions | undefined,
  freed: string[],
): Promise<Choice> {
  const { id, spec, installations, containerized: containers = false } = cluster;
  const [surveyed, earlier] = await Promise.all([surveyHosts(cluster, installations), storedOptions(id)]);
  const hosts = surveyed.map((host) =>
    freed.includes(host.hostId) ? { ...host, dedicated: false, user: 'root' } : host,
  );
  return choose({ spec, version, containers, hosts }, asked, earlier);
}
