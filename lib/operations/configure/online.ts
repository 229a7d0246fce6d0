import { z } from 'zod';
import { nodesIn } from '@/lib/cluster/records/layout';
import { lintContext } from '@/lib/cluster/records/lint-draft';
import { configView } from '@/lib/cluster/revisions/view';
import { isKnownName, parameter } from '@/lib/core/config/catalogue';
import { coerce } from '@/lib/core/config/coerce';
import { meantName } from '@/lib/core/config/nearest';
import { shownValue } from '@/lib/core/config/secret-values';
import { checkValue } from '@/lib/core/config/value-check';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { show } from '@/lib/core/show';
import { counted, type Text } from '@/lib/core/text';
import { to } from '@/lib/runs/result';
import { stage } from '@/lib/runs/steps';
import type { Case, Operation } from '../operation';
import { onlineErrors } from './online-errors';
import { onlineStep } from './plan';
import { describeRevision } from './record-revision';
import { setOnlineAction } from './set-online';

const Input = z.object({
  clusterId: z.string().max(100),
  aliases: z.array(z.string().min(1).max(256)).min(1).max(5000),
  name: z.string().min(1).max(200),
  value: z.preprocess((value) => coerce(value, { type: 'string' }), z.string().trim().min(1).max(1000)),
});
type OnlineCase = Pick<Case<z.infer<typeof Input>, unknown>, 'cluster' | 'input'>;

const chosen = ({ cluster, input }: OnlineCase) =>
  cluster.installations.flatMap(nodesIn).filter(({ alias }) => input.aliases.includes(alias));

function unknownName(name: string): Text {
  const meant = meantName(name);
  // What follows an equals sign may be a secret.
  const shown = show(name.split('=', 1)[0] ?? '') + (name.includes('=') ? '=…' : '');
  return {
    en: `“${shown}” is not a known parameter.${meant ? ` Did you mean ${meant}?` : ''}`,
    zh: `“${shown}”不是已知参数${meant ? `，是否应为 ${meant}？` : '。'}`,
  };
}

function problemOf(opCase: OnlineCase): Text | undefined {
  const { name, value } = opCase.input;
  if (!isKnownName(name)) return unknownName(name);
  const found = parameter(name);
  if (!found?.onlineEffective)
    return {
      en: `${name} takes effect only when a node starts.`,
      zh: `${name} 只在节点启动时生效，不能在线修改。`,
    };
  if (chosen(opCase).length === 0)
    return { en: 'Select at least one node of this cluster.', zh: '请至少选择本集群的一个节点。' };
  return checkValue(found, value)?.text;
}

function titleOf(opCase: OnlineCase): Text {
  const { name, value } = opCase.input;
  const shown = `${name}=${shownValue(name, value)}`;
  const { length } = chosen(opCase);
  return {
    en: `Set ${shown} on ${counted(length, 'running node')}`,
    zh: `在 ${length} 个运行中的节点上设置 ${shown}`,
  };
}

/** Sets a value in running nodes; it is lost at their next restart unless it is stored as well. */
export const setOnline: Operation<z.infer<typeof Input>, Finding[]> = {
  kind: 'set-online',
  policy: { effect: 'change', resumeAfter: ['none'] },
  help: {
    summary: {
      en: 'Set a parameter on running nodes without changing files',
      zh: '在线设置参数，不修改文件',
    },
  },
  example: { aliases: ['datanode1', 'datanode2'], name: 'maxMemSize', value: '32' },
  outcome: {
    changes: {
      en: 'The value changes on running nodes. No file changes.',
      zh: '修改运行中节点的取值，不改动文件。',
    },
    back: {
      en: 'Set the old value again. A restart returns to the value in the config file.',
      zh: '重新设置为原值。重启后恢复为配置文件中的取值。',
    },
  },
  clientEffect: 'from-plan',
  result: {
    text: { en: 'The running nodes use the new value.', zh: '运行中的节点已使用新值。' },
    links: [to.revisions],
    describe: describeRevision,
  },
  family: 'configure',
  actions: [setOnlineAction],
  input: Input,
  title: titleOf,
  async gatherFacts(cluster, input) {
    if (problemOf({ cluster, input })) return [];
    const [view, context] = await Promise.all([configView(cluster.id), lintContext(cluster.id)]);
    return onlineErrors(cluster.spec, view.documents, context, input);
  },
  validate(opCase) {
    const message = problemOf(opCase);
    return message ? [finding.error('CONFIG-ONLINE-REFUSED', message)] : opCase.facts;
  },
  plan(opCase) {
    const steps = chosen(opCase).map((node) => onlineStep(opCase.cluster.id, node, [opCase.input], false));
    return [stage('set-online', titleOf(opCase), steps)];
  },
};
