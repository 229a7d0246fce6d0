import { FoldRow } from '@/components/ui/fold-row';
import { Table, Td } from '@/components/ui/table';
import { featureState, featuresOf } from '@/lib/cluster/compatibility/features';
import {
  type CompatibilityReport,
  describeDifference,
  type FunctionResult,
  fallbackOf,
} from '@/lib/cluster/compatibility/report';
import type { Text } from '@/lib/core/text';

type Translate = (text: Text) => string;

function confirmation({ listed, columns, unread }: FunctionResult): Text {
  const found = listed
    ? { en: 'Name and argument count', zh: '函数名、参数个数' }
    : {
        en: 'This function exists. Deck could not check its number of arguments, because DolphinDB’s defs() does not list it',
        zh: 'DolphinDB 的 defs() 未列出该函数，因此只核对了函数名，未核对参数个数',
      };
  if (columns)
    return listed
      ? { en: `${found.en}, result columns`, zh: `${found.zh}、返回列` }
      : {
          en: `${found.en}. This function returns the columns that Deck expects.`,
          zh: `${found.zh}。返回列符合预期。`,
        };
  if (unread === 'NO-SAMPLE')
    return {
      en: `${found.en}. Deck could not check which columns this function returns, because the function has no data to return yet.`,
      zh: `${found.zh}。该函数暂无数据可返回，因此未能核对返回列。`,
    };
  if (unread)
    return {
      en: `${found.en}. Deck could not check which columns this function returns, because DolphinDB rejected the call (${unread}).`,
      zh: `${found.zh}。DolphinDB 拒绝了调用（${unread}），因此未能核对返回列。`,
    };
  return found;
}

function Outcome({ result, t }: { result: FunctionResult; t: Translate }) {
  const { name, differences } = result;
  if (differences.length === 0) return t(confirmation(result));
  const fallback = fallbackOf(result);
  return (
    <>
      {differences.map((each) => t(describeDifference(name, each))).join(' ')}{' '}
      {fallback ? <span className="text-muted">{t(fallback)}</span> : null}
    </>
  );
}

function Rows({
  label,
  last,
  results,
  t,
}: {
  label: string;
  last: Text;
  results: FunctionResult[];
  t: Translate;
}) {
  const heads = [{ en: 'Function', zh: '函数' }, { en: 'Node', zh: '节点' }, last];
  return (
    <Table label={label} heads={heads.map(t)}>
      {results.map((result) => (
        <tr key={`${result.name} ${result.node}`}>
          <Td className="font-mono text-sm">{result.name}</Td>
          <Td className="font-mono text-sm">{result.node}</Td>
          <Td>
            <Outcome result={result} t={t} />
          </Td>
        </tr>
      ))}
    </Table>
  );
}

/** The server functions that differ, and those that are confirmed. */
export function FunctionTable({ report, t }: { report: CompatibilityReport; t: Translate }) {
  const sorted = report.functions.toSorted((a, b) => a.name.localeCompare(b.name, 'en'));
  const differing = sorted.filter(({ differences }) => differences.length > 0);
  const confirmed = sorted.filter(({ differences }) => differences.length === 0);
  const isHarmless =
    differing.length > 0 &&
    featuresOf(report).every((name) => featureState(report, name).state === 'available');
  const differs = t({ en: 'Functions that differ', zh: '存在差异的函数' });
  const agrees = t({ en: 'Confirmed functions', zh: '已确认的函数' });
  return (
    <>
      <FoldRow
        title={differs}
        hint={`${differing.length}${isHarmless ? t({ en: ' · no feature is affected', zh: ' · 不影响任何功能' }) : ''}`}
      >
        {differing.length > 0 ? (
          <Rows label={differs} last={{ en: 'Difference', zh: '差异' }} results={differing} t={t} />
        ) : (
          <p className="px-4 py-3 text-muted">
            {t({ en: 'The check found no differences.', zh: '检查未发现差异。' })}
          </p>
        )}
      </FoldRow>
      <FoldRow title={agrees} hint={confirmed.length}>
        <Rows label={agrees} last={{ en: 'What was confirmed', zh: '确认内容' }} results={confirmed} t={t} />
      </FoldRow>
    </>
  );
}
