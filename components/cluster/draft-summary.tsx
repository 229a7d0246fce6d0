import { nodeRoleWords } from '@/components/monitoring/picture/words';
import { Panel } from '@/components/ui/panel';
import { Table, Td } from '@/components/ui/table';
import type { ClusterView } from '@/lib/cluster/records/schemas';
import { getT } from '@/lib/core/i18n/locale';

/** A draft's planned nodes, for users who cannot open the wizard. */
export async function DraftSummary({ cluster }: { cluster: ClusterView }) {
  const t = await getT();
  const heads = [
    { en: 'Alias', zh: '别名' },
    { en: 'Role', zh: '类型' },
    { en: 'Address', zh: '地址' },
  ];
  return (
    <Panel title={t({ en: 'A draft: not deployed yet', zh: '草稿：尚未部署' })}>
      <Table label={t({ en: 'Nodes', zh: '节点' })} heads={heads.map(t)}>
        {cluster.spec.nodes.map(({ alias, role, host, port }) => (
          <tr key={alias}>
            <Td>{alias}</Td>
            <Td>{t(nodeRoleWords[role])}</Td>
            <Td className="font-mono text-sm">{`${host}:${port}`}</Td>
          </tr>
        ))}
      </Table>
    </Panel>
  );
}
