import 'server-only';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { Finding } from '@/lib/core/finding';
import { finding } from '@/lib/core/make-finding';
import type { Text } from '@/lib/core/text';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { dedicatedUserOf } from '@/lib/inventory/hosts/dedicated-user';
import { db } from '@/lib/platform/db/client';
import { obstacles, type Situation } from './obstacles';
import { type DeployOptions, OPTION_NAMES, type OptionName, type OptionState } from './schema';
import { addedSettings, withSettings } from './settings';
import { storedOptions } from './store';
import { type SurveyedHost, surveyHosts } from './survey';

interface Request {
  options?: DeployOptions | undefined;
  recommended?: boolean | undefined;
}

export interface Choice {
  states: OptionState[];
  /** What this run sets up. */
  on: DeployOptions;
  /** What to store for the next attempt, and for hosts that join later. */
  remembered: DeployOptions;
  hosts: SurveyedHost[];
  /** The spec with the added settings, if there are any. */
  spec?: ClusterSpec | undefined;
  findings: Finding[];
}

/** Nodes have read their settings and written their files by then. */
const BEFORE_FIRST_START: OptionName[] = ['autoRestart', 'logRetention', 'dedicatedUser'];
const tooLate: Text = {
  en: 'An earlier attempt has started nodes without it.',
  zh: '此前的部署已在未启用此项时启动过节点。',
};

const refused = (name: OptionName, why: Text): Finding =>
  finding.error('DEPLOY-OPTION', {
    en: `Deck cannot apply the option ${name}. ${why.en}`,
    zh: `Deck 无法应用选项 ${name}。${why.zh}`,
    remedy: {
      en: `Remove the cause, or leave out options.${name}.`,
      zh: `请排除该原因，或去掉 options.${name}。`,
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

/** A recommended option yields to an obstacle, and one that a script asks for is an error. Pure. */
export function choose(
  situation: Situation,
  { options, recommended = false }: Request,
  earlier: { options: DeployOptions; started: boolean },
): Choice {
  const { spec, version, hosts, containers } = situation;
  const added: Partial<Record<OptionName, object>> = addedSettings(spec, version);
  const findings = containers ? hosts.filter(({ dedicated }) => dedicated).map(needsRoot) : [];
  findings.push(...hosts.flatMap(uncheckedFindings));
  const remembered: DeployOptions = {};
  const states = OPTION_NAMES.map((name): OptionState => {
    const isLate = earlier.started && !earlier.options[name] && BEFORE_FIRST_START.includes(name);
    const obstacle: OptionState['obstacle'] = obstacles[name](situation) ?? (isLate ? tooLate : undefined);
    const wanted = options?.[name] ?? (recommended && earlier.options[name] !== false);
    if (!obstacle || obstacle.needless) remembered[name] = wanted;
    else if (wanted && !recommended) findings.push(refused(name, obstacle));
    const lines = Object.entries(added[name] ?? {}).map((entry) => entry.join('='));
    return { name, on: wanted && !obstacle, obstacle, lines };
  });
  const on: DeployOptions = Object.fromEntries(states.map((state) => [state.name, state.on]));
  const changed = on.autoRestart || on.logRetention ? withSettings(spec, version, on) : undefined;
  return { states, on, remembered, hosts, findings, spec: changed };
}

/** Returns undefined, without contacting a host, if options play no part in this deployment. */
export async function chooseOptions(
  cluster: ResolvedCluster,
  version: string,
  request: Request,
): Promise<Choice | undefined> {
  const { id, spec, installations, containerized: containers = false } = cluster;
  const users = await Promise.all(cluster.hosts.map((host) => dedicatedUserOf(host.id)));
  if (!request.options && !request.recommended && !users.some(Boolean)) return undefined;
  const starts = { key: { startsWith: 'start-' }, status: 'succeeded', run: { clusterId: id } };
  const [hosts, options, started] = await Promise.all([
    surveyHosts(cluster, installations),
    storedOptions(id),
    db().runStep.count({ where: starts }),
  ]);
  return choose({ spec, version, containers, hosts }, request, { options, started: started > 0 });
}
