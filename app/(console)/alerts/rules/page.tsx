import { LogPatterns } from '@/components/alerts/log-patterns';
import { RulesPanel } from '@/components/alerts/rules-panel';
import { listPatterns } from '@/lib/alerts/observe/logs/log-patterns';
import { listRules } from '@/lib/alerts/rules/rules';
import { listThresholds } from '@/lib/alerts/rules/thresholds';
import { clusterNodes } from '@/lib/cluster/records/queries';
import { can } from '@/lib/core/access/access';
import { hasRole } from '@/lib/core/access/roles';
import { pageUser } from '@/lib/identity/auth/session';

export default async function AlertRulesPage() {
  const user = await pageUser('viewer', 'any');
  const mayEdit = hasRole(user.role, 'administrator');
  const [rules, patterns, clusters] = await Promise.all([
    listRules(),
    listPatterns(),
    clusterNodes(user.access),
  ]);
  return (
    <>
      <RulesPanel
        rules={rules}
        mayEdit={mayEdit}
        thresholds={await listThresholds(user.access)}
        clusters={clusters}
      />
      <LogPatterns
        patterns={patterns.filter(({ clusterId }) => !clusterId || can(user.access, 'viewer', clusterId))}
        clusters={clusters}
        mayEdit={mayEdit}
      />
    </>
  );
}
