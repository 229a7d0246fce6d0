// Remedies are written for the console. Where one leaves through the API or the command line, its targets are spelt out.

import type { Locale, Text } from '@/lib/core/text';
import { codeTargets } from './code-targets';
import { type Page, pageRoutes, partsOf, type RemedyTarget } from './target';

const FLAGS: Record<string, string> = {
  'consent.accepted': '--accept',
  'consent.word': '--confirm',
  overrideReason: '--override-freeze',
  startAt: '--start-at',
};

function wordsOf(target: RemedyTarget): Text[] {
  const { kind, name, fields } = partsOf(target);
  // A stored remedy may name a page that this version no longer has.
  if (kind === 'page') return (pageRoutes[name as Page] ?? []).flatMap(wordsOf);
  const details = kind === 'field' ? FLAGS[name] : fields.join(', ');
  const named = details ? `${name} (${details})` : name;
  if (kind === 'field') return [{ en: `the field ${named}`, zh: `字段 ${named}` }];
  if (kind === 'operation') return [{ en: `the operation ${named}`, zh: `操作 ${named}` }];
  return [{ en: `${kind} ${named}`, zh: `${kind} ${named}` }];
}

// Command lines of other versions read these hints back, so their form is part of the API and must not change.
const HINT = ' In the API: ';
const CHINESE_HINT = '对应的 API：';

function advised({ en, zh, targets = [], otherCluster }: Text, more: RemedyTarget[] = []): Text {
  const scope = otherCluster && { otherCluster };
  const words = [...targets, ...more].flatMap(wordsOf);
  // The command line passes on remedies that the API has already completed.
  if (words.length === 0 || (targets.length === 0 && en.includes(HINT))) return { en, zh, ...scope };
  const list = (locale: Locale): string => [...new Set(words.map((each) => each[locale]))].join(', ');
  return { en: `${en}${HINT}${list('en')}.`, zh: `${zh}${CHINESE_HINT}${list('zh')}。`, ...scope };
}

const SPELT = /(?:the (field|operation)|(GET|POST)) ([\w/{}.-]*[\w}])(?: \(([^)]*)\))?/g;

/** Undoes `forScripts`: returns a text without its routes, operations and fields, and these as targets. */
export function withoutApi({ en, zh }: Text): { sentence: Text; targets: RemedyTarget[] } {
  const targets: RemedyTarget[] = [];
  const english = en.replace(new RegExp(`${HINT}(.*?)\\.(?=\\s|$)`, 'g'), (_, list: string) => {
    for (const [, word, method, name, details] of list.matchAll(SPELT)) {
      const fields = word !== 'field' && details ? details.split(', ') : [];
      targets.push([word ?? method, name, ...fields].join(' ') as RemedyTarget);
    }
    return '';
  });
  return {
    sentence: { en: english, zh: zh.replace(new RegExp(`${CHINESE_HINT}[^。]*。`, 'g'), '') },
    targets,
  };
}

const isText = (value: unknown): value is Text =>
  typeof (value as Text | null)?.en === 'string' && typeof (value as Text).zh === 'string';

/** Returns a copy of `value` in which every remedy ends with its routes, operations and fields, at any depth. */
export function forScripts<T>(value: T): T {
  if (Array.isArray(value)) return value.map(forScripts) as T;
  if (!value || Object.getPrototypeOf(value) !== Object.prototype) return value;
  if (isText(value) && Array.isArray(value.targets)) return advised(value) as T;
  const { code, rule } = value as { code?: string; rule?: string };
  return Object.fromEntries(
    Object.entries(value).map(([key, each]) => [
      key,
      key === 'remedy' && isText(each)
        ? advised(each, codeTargets.get(code ?? rule ?? ''))
        : forScripts(each),
    ]),
  ) as T;
}
