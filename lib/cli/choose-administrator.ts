import { show } from '@/lib/core/show';
import type { Text } from '@/lib/core/text';
import type { ChooseAdministrator } from '@/lib/deck-recovery/restore/place-hold';
import { answerTo } from './client/prompt';
import type { Invocation } from './invocation';
import { printable } from './printable';
import { UsageError } from './usage-error';

const choices = (names: string[]): Text => ({
  en: `After the restore, one administrator can sign in, and confirms all other users. Choose from: ${names.join(', ')}.`,
  zh: `恢复后只有一名管理员可以登录，其他用户均由其确认。可选的管理员：${names.join('、')}。`,
});

function unnamed(names: string[], given: string | undefined): UsageError {
  const { en, zh } = choices(names);
  return new UsageError({
    en: `Nothing was restored${given ? `, because ${show(given)} would not be an active administrator` : ''}. ${en} Repeat the command with --admin NAME.`,
    zh: `${given ? `${show(given)} 在恢复后不是有效的管理员，因此` : ''}未执行恢复。${zh}请加 --admin NAME 重新执行该命令。`,
  });
}

/** Takes the administrator from --admin, or else the only one, or else asks on the terminal. */
export function administratorChooser({ flags, locale }: Omit<Invocation, 'argument'>): ChooseAdministrator {
  // A restore into PostgreSQL chooses again once it has compared the databases.
  let answer: string | undefined;
  return async (names) => {
    const find = (given?: string) => names.find((name) => name === given?.toLowerCase());
    if (flags.admin !== undefined) {
      const named = find(flags.admin);
      if (!named) throw unnamed(names, flags.admin);
      return named;
    }
    let chosen = names.length === 1 ? names[0] : find(answer);
    while (!chosen) {
      if (!process.stdin.isTTY) throw unnamed(names, undefined);
      console.error(printable(choices(names)[locale]));
      answer = await answerTo({ en: 'Administrator: ', zh: '管理员：' }[locale]);
      if (!answer) throw unnamed(names, undefined);
      chosen = find(answer);
    }
    return chosen;
  };
}
