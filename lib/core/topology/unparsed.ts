import { type CfgLine, parseCfg } from '@/lib/core/config/cfg';
import { hasUndecodable, lookalikeIn } from '@/lib/core/config/characters';
import { type NodeRow, type NodesFile, parseNodes } from '@/lib/core/config/nodes-file';
import { isSecret } from '@/lib/core/config/secret-values';
import { parseOwnSite, type Site } from '@/lib/core/config/site';
import { type FileKind, readTree } from '@/lib/core/config/tree';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { show } from '@/lib/core/show';
import type { Text } from '@/lib/core/text';
import { addressProblem } from './address';
import { isAddress, isAlias, isSettingName } from './names';
import { ListedRole } from './spec';

/** A line that is not blank, a comment, a setting or a node. */
export interface UnparsedLine {
  /** 1-based. */
  line: number;
  /** Safe to display: shortened, and hidden if it may hold a secret. */
  text: string;
  /** A clause to follow a colon. */
  reason: Text;
}

/** Returns the character or quoting that most likely keeps a text from being parsed, as a clause. */
export function causeIn(text: string): Text | undefined {
  if (hasUndecodable(text))
    return {
      en: 'the text contains bytes that are not valid in UTF-8 or GBK encoding',
      zh: '含有既非 UTF-8 也非 GBK 的字节',
    };
  const lookalike = lookalikeIn(text);
  if (lookalike) return { en: `it has ${lookalike.en}`, zh: `含有${lookalike.zh}` };
  return /^["']/.test(text) ? { en: 'it is in quotes', zh: '带有引号' } : undefined;
}

function siteReason(site: Site | undefined, text: string): Text | undefined {
  if (!site) return causeIn(text) ?? { en: 'expected host:port:alias', zh: '应为 主机:端口:别名' };
  if (Number.isNaN(site.port)) return causeIn(text) ?? { en: 'the port is not a number', zh: '端口不是数字' };
  const problem = isAddress(site.host) ? undefined : addressProblem(site.host);
  if (problem)
    return { en: `the host address is not valid: ${problem.en}`, zh: `主机地址不合法：${problem.zh}` };
  if (site.port < 1 || site.port > 65_535)
    return { en: 'the port is not between 1 and 65535', zh: '端口不在 1 到 65535 之间' };
  if (isAlias(site.alias)) return undefined;
  return (
    causeIn(site.alias) ?? {
      en: 'an alias may contain only letters, digits, _ and -',
      zh: '别名只能包含字母、数字、_ 和 -',
    }
  );
}

/** Returns why a row of `cluster.nodes` does not describe a node; undefined if it does. */
export function rowReason({ site, localSite, mode }: NodeRow): Text | undefined {
  const reason = siteReason(site, localSite);
  if (reason || ListedRole.safeParse(mode).success) return reason;
  return (
    causeIn(mode) ?? {
      en: 'expected a comma followed by one of these node types: controller, agent, datanode or computenode',
      zh: '逗号之后应为 controller、agent、datanode 或 computenode',
    }
  );
}

function inNodes({ header, rows, lines }: NodesFile): UnparsedLine[] {
  if (!header && rows.length === 0)
    return [
      {
        line: 1,
        text: '',
        reason: { en: 'the file has no header and no nodes', zh: '文件中没有表头，也没有节点' },
      },
    ];
  const found = rows.flatMap((row) => {
    const reason = rowReason(row);
    return reason ? [{ line: row.line, text: show(row.raw), reason }] : [];
  });
  if (!header || /^localSite,mode(,|$)/i.test(header.columns.join(','))) return found;
  const text = lines[header.line - 1]?.text.trim() ?? '';
  const reason = causeIn(text) ?? { en: 'expected the header localSite,mode', zh: '应为表头 localSite,mode' };
  return [{ line: header.line, text: show(text), reason }, ...found];
}

function cfgReason({ kind, entry, text }: CfgLine): Text | undefined {
  if (kind === 'unknown')
    return causeIn(text.trim()) ?? { en: 'expected name=value', zh: '应为 参数名=参数值' };
  if (!entry) return undefined;
  if (!isSettingName(entry.name))
    return (
      causeIn(entry.key) ?? { en: 'the text before = is not a parameter name', zh: '= 之前不是合法的参数名' }
    );
  return entry.key === 'localSite' ? siteReason(parseOwnSite(entry.value), entry.value) : undefined;
}

/** Returns the lines of a configuration file that Deck cannot parse, with the reason. */
export function unparsedLines(kind: FileKind, text: string): UnparsedLine[] {
  if (kind === 'nodes') return inNodes(parseNodes(text));
  return parseCfg(text).lines.flatMap((line) => {
    const reason = cfgReason(line);
    if (!reason) return [];
    const secret = line.text.match(/\w+/g)?.some(isSecret);
    return [{ line: line.number, text: secret ? '***' : show(line.text.trim()), reason }];
  });
}

/** Returns a `SPEC-02` error with file and line for every line of these files that Deck cannot parse. */
export function unparsedFindings(files: Record<string, string>): Finding[] {
  return readTree(files).flatMap(({ path, kind, text: content }) =>
    unparsedLines(kind, content).map(({ line, text, reason }) =>
      finding.error('SPEC-02', {
        en: `Cannot parse this line: ${reason.en}`,
        zh: `无法解析此行：${reason.zh}`,
        file: path,
        line,
        seen: text,
      }),
    ),
  );
}
