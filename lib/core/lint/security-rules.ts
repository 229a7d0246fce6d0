import { type Parameter, parameter } from '@/lib/core/config/catalogue';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import { isWorker } from '@/lib/core/topology/nodes';
import { locationIn, shown, some } from './finding-parts';
import { flagOf, type Given, type Model, numberOf, type Process } from './model';

/** One node without these undoes them for the cluster. */
const ACROSS_ROLES = ['enableHTTPS', 'strictPermissionMode'];
/** Roles may differ in these on purpose. */
const WITHIN_ROLE =
  `enableClientAuth strictSecurityPolicy enhancedSecurityVerification thirdPartyAuthenticator
  failedLoginLockTime failedLoginAttempts passwordMinLength passwordMaxLength passwordMinUpperCase
  passwordMinLowerCase passwordMinDigital passwordMinSpecial passwordEffectTime enableShellFunction
  enableSharedVarCreationControl enableConfigAccessControl webLoginRequired enableAuditLog oauth metricsToken`.split(
    /\s+/,
  );
const MOST_VALUES = 4;

export const isSecuritySetting = (name: string): boolean =>
  ACROSS_ROLES.includes(name) || WITHIN_ROLE.includes(name);

/** Checks that no node is less protected than its peers: V-SEC-01. */
export function* securityRules(model: Model): Iterable<Finding> {
  const agents = new Map(
    model.processes.flatMap((node) => (node.role === 'agent' ? [[node.host, node]] : [])),
  );
  const known = model.processes.filter((node) => (isWorker(node) ? model.clusterFile : node.own));
  for (const entry of [...ACROSS_ROLES, ...WITHIN_ROLE].flatMap((name) => parameter(name) ?? [])) {
    const { name, roles } = entry;
    const values = known
      .filter(({ role }) => roles.includes(role))
      .flatMap((node): NodeValue[] => {
        const given = model.given(node, name);
        if (given || name !== 'enableHTTPS' || !isWorker(node)) return [{ node, given }];
        // Data and compute nodes take it from their agent.
        const agent = agents.get(node.host);
        return agent?.own ? [{ node, given: model.given(agent, name) }] : [];
      });
    for (const peers of groupBy(values, ({ node }) =>
      ACROSS_ROLES.includes(name) ? '' : node.role,
    ).values())
      yield* differing(entry, peers);
  }
}

interface NodeValue {
  node: Process;
  given: Given | undefined;
}

function meaning({ type, default: standard }: Parameter, given: Given | undefined): string {
  const value = given?.value || String(standard ?? '');
  return String((type === 'bool' ? flagOf({ value }) : numberOf({ value })) ?? value);
}

function* differing(entry: Parameter, peers: NodeValue[]): Iterable<Finding> {
  const { name } = entry;
  const groups = [...groupBy(peers, ({ given }) => meaning(entry, given))];
  if (groups.length < 2) return;
  const parts = groups.slice(0, MOST_VALUES).map(([value, same]) => ({
    value: value && shown(name, value),
    nodes: some(same.map(({ node }) => node.alias)),
  }));
  yield finding.warning('V-SEC-01', {
    ...locationIn(peers.find(({ given }) => given)?.given),
    en: `The security setting ${name} differs between nodes: ${parts.map(({ value, nodes }) => `${value || 'not set'} on ${nodes.en}`).join('; ')}`,
    zh: `各节点的安全配置 ${name} 不一致：${parts.map(({ value, nodes }) => `${nodes.zh} 为${value ? ` ${value}` : '空'}`).join('；')}`,
    why: {
      en: 'A client can connect to the least protected node, and any controller can become the leader.',
      zh: '客户端可以连接防护最弱的节点，任一控制节点也都可能成为 leader。',
    },
    remedy:
      name === 'enableHTTPS'
        ? {
            en: 'Give enableHTTPS the same value in every controller.cfg and agent.cfg, and remove other values from cluster.cfg. Then restart the changed nodes.',
            zh: '请在所有 controller.cfg 和 agent.cfg 中将 enableHTTPS 设为相同的值，删除 cluster.cfg 中不同的值，然后重启受影响的节点。',
          }
        : {
            en: `Give ${name} the same value on all these nodes, then restart the changed ones.`,
            zh: `请将这些节点的 ${name} 设为相同的值，然后重启受影响的节点。`,
          },
  });
}
