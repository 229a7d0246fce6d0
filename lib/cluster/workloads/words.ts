import { groupBy } from '@/lib/core/group-by';
import { counted, type Locale, type Text } from '@/lib/core/text';
import { fates } from './fates';
import type { ListedItem } from './items';
import type { WorkItem, WorkKind, WorkState } from './types';

const MAX_NAMES = 20;

const kindWords: Record<WorkKind, Text> = {
  shared: { en: 'shared variable', zh: '共享变量' },
  'stream-table': { en: 'stream table', zh: '流数据表' },
  subscription: { en: 'subscription', zh: '订阅' },
  subscriber: { en: 'subscriber', zh: '订阅端' },
  engine: { en: 'engine', zh: '流计算引擎' },
  graph: { en: 'stream graph', zh: '流图' },
  'scheduled-job': { en: 'scheduled job', zh: '定时作业' },
  'batch-job': { en: 'batch job', zh: '批处理作业' },
  plugin: { en: 'plugin', zh: '插件' },
};

type Named = WorkItem & Pick<ListedItem, 'detail'>;

function nameOf(
  { name, lostRows, isElsewhere, directory, persistedRows, detail = persistedRows }: Named,
  locale: Locale,
): string {
  if (lostRows)
    return {
      en: `${name} (returned with ${counted(lostRows, 'row')} fewer)`,
      zh: `${name}（恢复后少了 ${lostRows} 行）`,
    }[locale];
  if (isElsewhere)
    return {
      en: `${name} (its old rows may have stayed in ${directory})`,
      zh: `${name}（原有数据可能仍留在 ${directory}）`,
    }[locale];
  if (!detail) return name;
  const text =
    typeof detail === 'number' ? { en: counted(detail, 'row'), zh: `${detail} 行` }[locale] : detail;
  return locale === 'zh' ? `${name}（${text}）` : `${name} (${text})`;
}

function ofOneKind(items: [Named, ...Named[]], max: number): Text {
  const { en, zh } = kindWords[items[0].kind];
  const names = (locale: Locale): string[] => items.slice(0, max).map((item) => nameOf(item, locale));
  const more = items.length - max;
  return {
    en: `${en}${items.length > 1 ? 's' : ''} ${names('en').join(', ')}${more > 0 ? ` and ${more} more` : ''}`,
    zh: `${zh} ${names('zh').join('、')}${more > 0 ? ` 等 ${items.length} 个` : ''}`,
  };
}

/** Joins texts with the same separator in both languages, or with one for each. */
export const joined = (texts: Text[], en = '\n', zh = en): Text => ({
  en: texts.map((text) => text.en).join(en),
  zh: texts.map((text) => text.zh).join(zh),
});

/** Names items in one line, at most `max` of each kind. */
export function nameItems(items: WorkItem[], max = MAX_NAMES): Text {
  const kinds = [...groupBy(items, ({ kind }) => kind).values()];
  return joined(
    kinds.map((each) => ofOneKind(each, max)),
    '; ',
    '；',
  );
}

const unscripted: Text = { en: 'No start-up script names it.', zh: '启动脚本中未见该对象。' };

/** Returns one line for each kind and fate. */
export function describeFates(items: ListedItem[]): Text {
  const lines = [
    ...groupBy(items, ({ kind, fate, isUnscripted = false }) => `${kind} ${fate} ${isUnscripted}`).values(),
  ].map((each): Text => {
    const { en, zh } = ofOneKind(each, MAX_NAMES);
    const fate = joined([...(each[0].isUnscripted ? [unscripted] : []), fates[each[0].fate]], ' ', '');
    return { en: `• ${en.charAt(0).toUpperCase()}${en.slice(1)}. ${fate.en}`, zh: `• ${zh}：${fate.zh}` };
  });
  return joined(lines);
}

/** Says what is wrong, without the script's error text. */
export function describeMissing({
  alias,
  items,
  expected,
  scriptError,
  unchecked,
}: WorkState & { alias: string; items: WorkItem[] }): Text {
  const gone = nameItems(items);
  const open = nameItems(expected);
  const parts: Text[] = [];
  if (items.length > 0)
    parts.push({
      en: `Not back on ${alias} since it stopped: ${gone.en}.`,
      zh: `${alias} 停止后未恢复：${gone.zh}。`,
    });
  if (scriptError)
    parts.push({
      en: `A start-up script of ${alias} logged an error or did not finish.`,
      zh: `${alias} 的启动脚本报错或未执行完毕。`,
    });
  if (unchecked)
    parts.push({
      en: `Deck could not check on ${alias}: ${open.en}. ${unchecked.en}`,
      zh: `Deck 无法在 ${alias} 上确认：${open.zh}。${unchecked.zh}`,
    });
  return joined(parts, ' ', '');
}
