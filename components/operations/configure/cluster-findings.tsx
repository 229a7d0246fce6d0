'use client';

import type { ReactNode } from 'react';
import { buttonClass } from '@/components/ui/button';
import { CodeLink } from '@/components/ui/code-link';
import { SeverityBadge } from '@/components/ui/finding-list';
import { useHostLabel } from '@/components/ui/host-names';
import { Link } from '@/components/ui/link';
import { OpeningRow } from '@/components/ui/opening-row';
import { EmptyState, Panel } from '@/components/ui/panel';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import { tokenOf } from '@/lib/core/findings/consent';
import type { Finding, Severity } from '@/lib/core/findings/finding';
import { useT } from '@/lib/core/i18n/client';
import { counted, type Text } from '@/lib/core/text';

/** Returns the page on which the findings of a file, or those of no file, are fixed. */
function pageFor(clusterId: string, file: string): { href: string; text: Text } {
  const config = `/clusters/${clusterId}/config`;
  if (file === '') return { href: '/hosts', text: { en: 'Open Hosts', zh: '打开主机列表' } };
  if (file.endsWith('cluster.cfg'))
    return { href: `${config}/nodes`, text: { en: 'Open Nodes Config', zh: '打开节点配置' } };
  if (file.endsWith('cluster.nodes'))
    return { href: `${config}/setup`, text: { en: 'Open Scaling', zh: '打开扩缩容' } };
  if (file.includes('dolphindb.cfg'))
    return { href: `${config}/controller`, text: { en: 'Open Server Config', zh: '打开节点配置' } };
  const alias = file.split(':')[1];
  return {
    href: `${config}/controller${alias ? `?node=${encodeURIComponent(alias)}` : ''}`,
    text: { en: 'Open Controller Config', zh: '打开控制节点配置' },
  };
}

const WORST_FIRST: Severity[] = ['error', 'warning', 'info'];

function Row({ clusterId, finding }: { clusterId: string; finding: Finding }): ReactNode {
  const t = useT();
  const labelOf = useHostLabel();
  const { rule, severity, message, seen, why, remedy, file = '', line, host, alias } = finding;
  const { href, text } = pageFor(clusterId, file);
  const where = [labelOf(host), alias, line ? `${file}:${line}` : file].filter(Boolean);
  return (
    <OpeningRow
      columns={3}
      before={
        <Td>
          <SeverityBadge severity={severity} />
        </Td>
      }
      title={t(message)}
      details={
        <>
          {seen ? <p className="wrap-anywhere whitespace-pre-line font-mono text-xs">{seen}</p> : null}
          {why ? <p className="text-muted">{t(why)}</p> : null}
          {remedy ? <p className="whitespace-pre-line">→ {t(remedy)}</p> : null}
          <p className="font-mono text-xs text-muted">
            <CodeLink code={rule} />
            {where.map((each) => ` · ${each}`)}
          </p>
          <Link href={href} className={`${buttonClass('plain', true)} self-start`}>
            {t(text)}
          </Link>
        </>
      }
    >
      <Td className="font-mono text-sm text-muted">{alias ?? (file || labelOf(host))}</Td>
    </OpeningRow>
  );
}

/** Every finding of the configuration, worst first. */
export function ClusterFindings({
  clusterId,
  findings,
}: {
  clusterId: string;
  findings: Finding[];
}): ReactNode {
  const t = useT();
  const labelOf = useHostLabel();
  const levels = WORST_FIRST.map((level) => findings.filter(({ severity }) => severity === level));
  const { shown, search, footer } = useShortList(levels.flat(), {
    search: {
      label: t({ en: 'Search findings', zh: '搜索检查结果' }),
      textOf: ({ rule, message, file, alias, host }) =>
        [rule, t(message), file, alias, labelOf(host)].join(' '),
    },
  });
  if (findings.length === 0)
    return (
      <Panel>
        <EmptyState title={t({ en: 'No findings', zh: '未发现问题' })}>
          {t({ en: 'The configuration passes all checks.', zh: '配置已通过全部检查。' })}
        </EmptyState>
      </Panel>
    );
  const [errors = 0, warnings = 0, notes = 0] = levels.map(({ length }) => length);
  return (
    <Panel
      title={t({
        en: `The configuration has ${counted(errors, 'error')}, ${counted(warnings, 'warning')} and ${counted(notes, 'note')}`,
        zh: `配置有 ${errors} 个错误、${warnings} 个警告和 ${notes} 条提示`,
      })}
      actions={search}
    >
      <Table
        stack
        label={t({ en: 'Findings', zh: '检查结果' })}
        heads={[
          t({ en: 'Severity', zh: '级别' }),
          t({ en: 'Finding', zh: '问题' }),
          t({ en: 'Where', zh: '位置' }),
        ]}
      >
        {shown.map((each) => (
          <Row
            key={[tokenOf(each), each.file, each.line, each.message.en].join()}
            clusterId={clusterId}
            finding={each}
          />
        ))}
      </Table>
      {footer}
    </Panel>
  );
}
