import { MAX_CONFIG_BYTES } from '@/lib/core/config/size-limits';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { show } from '@/lib/core/show';
import type { PlanStep } from './plan';
import { bindStep, effectsOf } from './registry';

/** Returns the names and texts of the config files that a step writes, on its host or in the Raft group. */
function writtenBy(step: PlanStep): [string, string][] {
  const { files = [] } = bindStep(step).describe();
  return [
    ...files.map(({ path, content }): [string, string] => [path, content]),
    ...effectsOf(step).saves.map(({ key, text }): [string, string] => [key, text]),
  ];
}

/** A recovery is exempt from the limit, because the user cannot shorten the files that it restores. */
const recovers = (step: PlanStep): boolean =>
  effectsOf(step).rewinds || effectsOf(step).reinstalls.length > 0;

/** Returns an error for each config file that these steps would make too large. */
export function oversizedFiles(steps: PlanStep[]): Finding[] {
  if (steps.some(recovers)) return [];
  const large = steps.flatMap(writtenBy).filter(([, text]) => Buffer.byteLength(text) > MAX_CONFIG_BYTES);
  const limit = `${MAX_CONFIG_BYTES / 2 ** 20} MB`;
  return [...new Map(large)].map(([name, text]) =>
    finding.error('CONFIG-TOO-LARGE', {
      en: `${show(name)} would have ${Buffer.byteLength(text)} bytes, but the limit for a config file is ${limit} (${MAX_CONFIG_BYTES} bytes).`,
      zh: `${show(name)} 将达到 ${Buffer.byteLength(text)} 字节，超过配置文件的上限 ${limit}（${MAX_CONFIG_BYTES} 字节）。`,
      remedy: {
        en: 'Shorten the file: remove comments, or replace the settings of single nodes with wildcards.',
        zh: '请缩减该文件：删除注释，或用通配符代替逐个节点的配置。',
      },
    }),
  );
}
