import { writeFile } from 'node:fs/promises';
import type { SharedReport } from '@/lib/cluster/compatibility/download';
import { features } from '@/lib/cluster/compatibility/features';
import {
  describeFunctionsError,
  describeOutcome,
  describeRole,
  errorLine,
  hasFailed,
  isClean,
  type QueryReport,
  roleWords,
} from '@/lib/cluster/compatibility/queries/result';
import { deckCommand } from '@/lib/core/commands/deck-command';
import {
  describeFailedReader,
  describeTest,
  failuresIn,
  type ReaderTest,
} from '@/lib/core/dolphindb/readers';
import { printableJson } from '../printable';
import { UsageError } from '../usage-error';
import type { ClientCommand } from './context';
import { EXIT } from './failure';
import type { Output } from './output';

function printQueries({ roles, functionsError }: QueryReport, out: Output): void {
  out.table([
    [
      { en: 'ROLE', zh: '角色' },
      { en: 'VERSION', zh: '版本' },
      { en: 'QUERIES', zh: '查询' },
    ],
    ...roles.map((each) => [roleWords[each.role], each.version ?? '-', describeRole(each)]),
  ]);
  for (const { role, error, queries } of roles) {
    const notable = queries.filter((each) => hasFailed(each) || each.skipped);
    if (!error && notable.length === 0) continue;
    out.line(`\n${out.t(roleWords[role])}`);
    if (error) out.line(`  ${errorLine(error)}`);
    for (const query of notable.filter(hasFailed)) {
      out.line(`  ${query.name} (${query.ms} ms): ${out.t(describeOutcome(query))}`);
      if (query.error) out.line(`    ${errorLine(query.error)}`);
    }
    const skipped = notable
      .filter((each) => each.skipped)
      .map((each) => ({ ...each, why: out.t(describeOutcome(each)) }));
    for (const why of new Set(skipped.map((each) => each.why)))
      out.line(`  ${why} (${skipped.flatMap((each) => (each.why === why ? each.name : [])).join(', ')})`);
  }
  if (functionsError) out.line(`\n${out.t(describeFunctionsError(functionsError))}`);
}

function printReaders(test: ReaderTest | undefined, cluster: string, out: Output): void {
  const summary = test ? describeTest(test) : { en: 'not tested on this version', zh: '尚未在此版本上测试' };
  out.line({ en: `\nReaders: ${summary.en}`, zh: `\n读取项：${summary.zh}` });
  const failures = failuresIn(test);
  for (const each of failures) {
    out.line(`  ${out.t(describeFailedReader(each))}`);
    if (each.seen) out.line(`    ${each.seen}`);
  }
  const command = deckCommand.operation({ operation: 'test-readers' }, cluster);
  if (!test || failures.length > 0)
    out.line({ en: `  To test them: ${command}`, zh: `  测试读取项：${command}` });
}

/** Runs the check. Exits with 1 if a role did not answer, a query or a reader failed, or a function differs in a way that Deck did not expect. */
export const compatibility: ClientCommand = async (name, { api, out, flags }) => {
  const { id } = await api.cluster(name);
  out.progress({
    en: 'Running Deck’s read-only queries on each role…',
    zh: '正在各角色的节点上执行 Deck 的只读查询……',
  });
  const { report } = await api.query<{ report: SharedReport & { queries: QueryReport } }>(
    `/clusters/${id}/compatibility/report`,
  );
  printQueries(report.queries, out);
  const disabled = report.features.filter(({ state }) => state === 'disabled');
  if (disabled.length > 0) out.line({ en: '\nDisabled features', zh: '\n已停用的功能' });
  for (const { name } of disabled) out.line(`  ${out.t(features[name].title)}`);
  const surprises = new Set(
    report.functions.flatMap((each) =>
      each.differences.some(({ breaking, expected }) => breaking && !expected) ? each.name : [],
    ),
  );
  const differing = [...surprises].join(', ');
  if (differing)
    out.line({ en: `\nFunctions that differ: ${differing}`, zh: `\n存在差异的函数：${differing}` });
  const tested = report.readers.findIndex(({ current }) => current);
  const hasFailedReader = failuresIn(report.readers[tested]).length > 0;
  // The report to share leaves out what Deck received.
  const { report: own } = hasFailedReader
    ? await api.get<{ report: { readers?: ReaderTest[] } | null }>(`/clusters/${id}/compatibility`)
    : { report };
  printReaders((own ?? report).readers?.[tested], name, out);
  out.result({ report });
  if (flags.report !== undefined) {
    const file = flags.report;
    await writeFile(file, printableJson(report)).catch(({ code }: NodeJS.ErrnoException) => {
      throw new UsageError({
        en: `cannot write ${file} (${code}): give --report a file in a directory that you can write to`,
        zh: `无法写入 ${file}（${code}）：请为 --report 指定可写目录中的文件`,
      });
    });
    out.progress({ en: `Saved the report as ${file}.`, zh: `报告已保存为 ${file}。` });
  }
  return isClean(report.queries) && !differing && !hasFailedReader ? EXIT.ok : EXIT.problem;
};
