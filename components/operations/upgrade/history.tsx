'use client';

import { Badge } from '@/components/ui/badge';
import { Link } from '@/components/ui/link';
import { Panel } from '@/components/ui/panel';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { actorName } from '@/lib/core/format/actor-name';
import { useT } from '@/lib/core/i18n/client';
import type { UpgradeView } from '@/lib/operations/upgrade/view';
import { methodNames, stateWords } from './words';

/** Past upgrades. Renders nothing if there are none. */
export function UpgradeHistory({ past }: { past: UpgradeView[] }) {
  const t = useT();
  const { shown, footer } = useShortList(past, { size: 3 });
  if (past.length === 0) return null;
  const heads = [
    t({ en: 'Upgrade', zh: '升级' }),
    t({ en: 'Method', zh: '升级方式' }),
    t({ en: 'State', zh: '状态' }),
    t({ en: 'Started', zh: '开始' }),
    t({ en: 'Started by', zh: '操作者' }),
    t({ en: 'Ended', zh: '结束' }),
    t({ en: 'Runs', zh: '任务' }),
  ];
  return (
    <Panel title={t({ en: 'Earlier upgrades', zh: '历史升级' })}>
      <Table label={t({ en: 'Earlier upgrades', zh: '历史升级' })} heads={heads}>
        {shown.map((each) => (
          <tr key={each.id}>
            <Td className="whitespace-nowrap font-mono text-sm">
              {each.from} → {each.to}
            </Td>
            <Td>{t(methodNames[each.method])}</Td>
            <Td>
              <Badge tone={stateWords[each.state].tone}>{t(stateWords[each.state].text)}</Badge>
            </Td>
            <Td>
              <Time at={each.createdAt} exact />
            </Td>
            <Td>{t(actorName(each.createdBy))}</Td>
            <Td>{each.endedAt ? <Time at={each.endedAt} exact /> : ''}</Td>
            <Td className="space-x-3">
              <Link className="text-accent underline" href={`/runs/${each.runId}`}>
                {t({ en: 'Upgrade', zh: '升级记录' })}
              </Link>
              {each.rollbackRunId ? (
                <Link className="text-accent underline" href={`/runs/${each.rollbackRunId}`}>
                  {t({ en: 'Rollback', zh: '回退记录' })}
                </Link>
              ) : null}
            </Td>
          </tr>
        ))}
      </Table>
      {footer}
    </Panel>
  );
}
