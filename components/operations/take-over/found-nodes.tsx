'use client';

import { nodeRoleWords } from '@/components/monitoring/picture/words';
import { Badge } from '@/components/ui/badge';
import { Table, Td } from '@/components/ui/table';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { FoundNode, StartedBy } from '@/lib/operations/take-over/view';

const heads = [
  { en: 'Node', zh: '节点' },
  { en: 'Role', zh: '类型' },
  { en: 'Host and port', zh: '主机与端口' },
  { en: 'State', zh: '状态' },
  { en: 'Binaries', zh: '程序目录' },
  { en: 'Started by', zh: '启动方式' },
];

function startWords(by: StartedBy | undefined): Text {
  if (!by) return { en: 'its agent', zh: '代理节点' };
  if (by === 'script') return { en: 'start script', zh: '启动脚本' };
  if (by === 'command') return { en: 'shell command', zh: '命令行' };
  if (by === 'supervisord') return { en: by, zh: by };
  if (by === 'unknown') return { en: 'unknown', zh: '未知' };
  if ('parent' in by) return { en: by.parent, zh: by.parent };
  return 'unit' in by ? { en: by.unit, zh: by.unit } : { en: 'Docker Compose', zh: 'Docker Compose' };
}

/** The nodes of a discovered cluster, with their installation paths. */
export function FoundNodes({ nodes }: { nodes: FoundNode[] }) {
  const t = useT();
  return (
    <Table label={t({ en: 'Nodes', zh: '节点' })} heads={heads.map(t)}>
      {nodes.map(({ alias, role, host, port, running, programs, startedBy }) => (
        <tr key={`${role} ${alias}`}>
          <Td>{alias}</Td>
          <Td>{t(nodeRoleWords[role])}</Td>
          <Td className="font-mono text-sm">{`${host}:${port}`}</Td>
          <Td>
            {running === undefined ? (
              <Badge>{t({ en: 'not scanned', zh: '未扫描' })}</Badge>
            ) : (
              <Badge tone={running ? 'running' : 'stopped'}>
                {running ? t({ en: 'running', zh: '运行中' }) : t({ en: 'not running', zh: '未运行' })}
              </Badge>
            )}
          </Td>
          <Td className="font-mono text-sm">{programs ?? '–'}</Td>
          <Td>{running ? t(startWords(startedBy)) : '–'}</Td>
        </tr>
      ))}
    </Table>
  );
}
