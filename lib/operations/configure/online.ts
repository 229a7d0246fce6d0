import { z } from 'zod';
import { nodesIn } from '@/lib/clusters/layout';
import { parameter } from '@/lib/config/catalogue';
import { shownValue } from '@/lib/config/secret-values';
import { checkValue } from '@/lib/config/value-check';
import { finding } from '@/lib/make-finding';
import { stage } from '@/lib/runs/steps';
import { counted, type Text } from '@/lib/text';
import type { Case, Operation } from '../operation';
import { onlineStep } from './plan';

const Input = z.object({
  clusterId: z.string().max(100),
  aliases: z.array(z.string().min(1).max(256)).min(1).max(5000),
  name: z.string().min(1).max(200),
  value: z.string().min(1).max(1000),
});
type It = Case<z.infer<typeof Input>, undefined>;

const chosen = ({ cluster, input }: It) =>
  cluster.installations.flatMap(nodesIn).filter(({ alias }) => input.aliases.includes(alias));

function problemOf(it: It): Text | undefined {
  const { name, value } = it.input;
  const found = parameter(name);
  if (!found?.onlineEffective)
    return {
      en: `${name} takes effect only when a node starts.`,
      zh: `${name} 只在节点启动时生效，不能在线修改。`,
    };
  if (chosen(it).length === 0)
    return { en: 'Select at least one node of this cluster.', zh: '请至少选择本集群的一个节点。' };
  return checkValue(found, value)?.text;
}

function titleOf(it: It): Text {
  const { name, value } = it.input;
  const shown = `${name}=${shownValue(name, value)}`;
  const { length } = chosen(it);
  return {
    en: `Set ${shown} on ${counted(length, 'running node')}`,
    zh: `在 ${length} 个运行中的节点上设置 ${shown}`,
  };
}

/** Sets a value in running nodes; it is lost at their next restart unless it is stored as well. */
export const setOnline: Operation<z.infer<typeof Input>, undefined> = {
  kind: 'set-online',
  policy: { effect: 'change', resumeAfter: ['none'], allowedDuring: ['open-upgrade'] },
  contained: true,
  input: Input,
  title: titleOf,
  gatherFacts: async () => undefined,
  validate(it) {
    const message = problemOf(it);
    return message ? [finding.error('CONFIG-ONLINE-REFUSED', message)] : [];
  },
  plan(it) {
    const steps = chosen(it).map((node) => onlineStep(it.cluster.id, node, [it.input], false));
    return [stage('set-online', titleOf(it), steps)];
  },
};
