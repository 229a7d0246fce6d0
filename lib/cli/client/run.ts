import type { OperationInfo } from '@/lib/api/requests/operation-schemas';
import { show } from '@/lib/core/show';
import { UsageError } from '../usage-error';
import type { Context } from './context';
import { EXIT } from './failure';
import { finish } from './follow';
import { fieldList, inputOf, type Schema } from './run-input';
import { startOperation } from './start';

/** Starts an operation. Without a name, lists the operations that this Deck has. */
export async function run(name: string, context: Context): Promise<number> {
  const { api, out, flags } = context;
  if (name === '' && flags.cluster)
    throw new UsageError({
      en: 'specify an operation; to list the operations, enter "deck run" with no options',
      zh: '请指定操作；不带选项执行“deck run”可列出所有操作',
    });
  const operations = await api.list<OperationInfo>('/operations');
  if (name === '') {
    for (const { name, summary, input } of operations)
      out.line(`${name}: ${summary}\n    ${fieldList(input as Schema)}`.trimEnd());
    out.progress({
      en: 'For an example: deck run OPERATION --help',
      zh: '查看示例：deck run OPERATION --help',
    });
    out.result({ operations });
    return EXIT.ok;
  }
  const operation = operations.find((each) => each.name === name);
  if (!operation)
    throw new UsageError({
      en: `unknown operation ${show(name)} ("deck run" lists them)`,
      zh: `未知操作 ${show(name)}（“deck run”可列出所有操作）`,
    });
  if (!flags.cluster) throw new UsageError({ en: 'run needs --cluster NAME', zh: 'run 需要 --cluster NAME' });
  out.subject.fields = Object.keys((operation.input as Schema).properties ?? {});
  const input = await inputOf(flags, operation.input as Schema, operation.example);
  const { id: clusterId } = await api.cluster(flags.cluster);
  return finish(await startOperation({ clusterId, name, input }, context), context);
}
