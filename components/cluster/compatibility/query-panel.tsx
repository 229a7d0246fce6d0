import { Badge } from '@/components/ui/badge';
import { FoldRow } from '@/components/ui/fold-row';
import { Notice } from '@/components/ui/notice';
import { Panel } from '@/components/ui/panel';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import {
  describeFunctionsError,
  describeOutcome,
  describeRole,
  errorLine,
  hasFailed,
  type QueryReport,
  type QueryResult,
  type RoleResult,
  roleWords,
} from '@/lib/cluster/compatibility/queries/result';
import type { Text } from '@/lib/core/text';

type Translate = (text: Text) => string;

const heads = [
  { en: 'Query', zh: '查询' },
  { en: 'Result', zh: '结果' },
  { en: 'Duration', zh: '耗时' },
];

const rank = (query: QueryResult): number => (hasFailed(query) ? 0 : query.skipped ? 1 : 2);

function Role({ result, t }: { result: RoleResult; t: Translate }) {
  const { role, answered, version, error, queries } = result;
  const title = t(roleWords[role]);
  const tone = !answered ? 'attention' : queries.some(hasFailed) ? 'failed' : 'running';
  return (
    <FoldRow
      title={version ? `${title} ${version}` : title}
      hint={<Badge tone={tone}>{t(describeRole(result))}</Badge>}
    >
      {error ? (
        <p className="break-words px-4 py-3 font-mono text-sm">{errorLine(error)}</p>
      ) : (
        <Table label={title} heads={heads.map(t)}>
          {queries
            .toSorted((a, b) => rank(a) - rank(b))
            .map((query) => (
              <tr key={query.name}>
                <Td className="font-mono text-sm">{query.name}</Td>
                <Td>
                  {t(describeOutcome(query))}
                  {query.error ? (
                    <p className="font-mono text-sm text-muted">{errorLine(query.error)}</p>
                  ) : null}
                </Td>
                <Td className="whitespace-nowrap">{query.ms === undefined ? null : `${query.ms} ms`}</Td>
              </tr>
            ))}
        </Table>
      )}
    </FoldRow>
  );
}

/** One line for each role, which opens to its queries. */
export function QueryPanel({ report, t }: { report: QueryReport | undefined; t: Translate }) {
  return (
    <Panel
      title={t({ en: 'Read-only queries', zh: '只读查询' })}
      actions={
        report ? (
          <span className="text-sm text-muted">
            {t({ en: 'Last run: ', zh: '上次执行：' })}
            <Time at={report.checkedAt} />
          </span>
        ) : null
      }
    >
      <div className="divide-y divide-line">
        {report ? null : (
          <p className="px-4 py-3 text-muted">
            {t({
              en: 'Not run yet. “Check now” also tries Deck’s own queries on one node of each role.',
              zh: '尚未执行。点击“立即检查”后，Deck 还会在每种角色的一个节点上试运行自身的查询。',
            })}
          </p>
        )}
        {report?.functionsError ? (
          <div className="px-4 py-3">
            <Notice kind="warning">{t(describeFunctionsError(report.functionsError))}</Notice>
          </div>
        ) : null}
        {report?.roles.map((result) => (
          <Role key={result.role} result={result} t={t} />
        ))}
      </div>
    </Panel>
  );
}
