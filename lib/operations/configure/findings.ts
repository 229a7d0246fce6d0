import { documentOf, isGroupKey } from '@/lib/cluster/revisions/documents';
import type { Override } from '@/lib/cluster/revisions/types';
import { THROUGH_ANOTHER_LEADER } from '@/lib/cluster/rollout/refused-config';
import { hasUndecodable } from '@/lib/core/config/characters';
import type { CurrentDocument } from '@/lib/core/config/document';
import { splitLines } from '@/lib/core/config/lines';
import { maskedKeys } from '@/lib/core/config/secret-values';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { show } from '@/lib/core/show';
import { joinTexts } from '@/lib/core/text';
import type { DocumentChange } from './plan';

const NEEDS_LEADER = {
  en: 'Deck must read this file from a controller first, or a save could erase settings. Start any stopped controllers.',
  zh: 'Deck 必须先从控制节点读取该文件，否则保存可能会抹掉其中的配置。请启动已停止的控制节点。',
};

/** Blocks the change of a file that Deck could not read. */
export function unwritableFinding({ key, problem }: CurrentDocument, ha: boolean): Finding {
  return finding.error('CONFIG-FINDINGS', {
    en: `${key} cannot be written now: ${problem?.en ?? 'it could not be read.'}`,
    zh: `目前无法写入 ${key}：${problem?.zh ?? '无法读取。'}`,
    ...(ha && isGroupKey(key) && { remedy: joinTexts(NEEDS_LEADER, THROUGH_ANOTHER_LEADER) }),
  });
}

/** Warns of each changed value that a command-line option overrides. */
export function overriddenFindings(overridden: readonly Override[] = []): Finding[] {
  return overridden.map(({ alias, name, value }) =>
    finding.warning('CONFIG-OVERRIDDEN', {
      en: `The change to ${name} will not take effect on ${alias}, even after a restart. The node’s start command overrides the parameter with the option -${name} ${show(value)}.`,
      zh: `对 ${name} 的修改即使重启也不会在 ${alias} 上生效：该节点启动命令中的 -${name} ${show(value)} 会覆盖此参数。`,
      alias,
      remedy: {
        en: 'Remove the command-line option for this parameter from the script or systemd unit that starts the node. Then restart the node using that script or unit.',
        zh: '请从启动该节点的脚本或 systemd 单元中删除此命令行选项，再通过该脚本或单元重启节点。',
      },
    }),
  );
}

/** The leader's lines arrive as UTF-8 and are all saved again, which would replace a GBK value with placeholders. */
export function lossyLines({ key, text }: DocumentChange): Finding[] {
  return splitLines(text)
    .lines.filter((line) => hasUndecodable(line.text))
    .map(({ number }) =>
      finding.error('CONFIG-ENCODING', {
        en: `Line ${number} of ${key} is not UTF-8. Deck reads and saves this file as UTF-8, so saving would corrupt that line.`,
        zh: `${key} 的第 ${number} 行不是 UTF-8 编码。Deck 按 UTF-8 读写该文件，保存会损坏该行。`,
        file: key,
        line: number,
        remedy: {
          en: 'Before you apply your change, delete the line that is not valid UTF-8, or type it again in Deck’s editor.',
          zh: '请在本次修改中重新输入或删除该行。',
        },
      }),
    );
}

/** A mask that matches no stored secret would be written literally as the value. */
export function unresolvedMasks({ key, base, text }: DocumentChange): Finding[] {
  const { kind } = documentOf(key, text);
  const before = maskedKeys(kind, base);
  return maskedKeys(kind, text)
    .filter((name) => !before.includes(name))
    .map((name) =>
      finding.error('CONFIG-MASK', {
        en: `${show(name)} in ${key} is set to ***, the placeholder for a hidden secret. Deck does not have the real value.`,
        zh: `${key} 中 ${show(name)} 的值为 ***，这只是隐藏敏感信息的占位符，Deck 没有对应的实际值。`,
        file: key,
        remedy: {
          en: 'Replace *** with the real value, or remove the line.',
          zh: '请填写实际值，或删除该行。',
        },
      }),
    );
}
