import { zoned } from '@/lib/core/format/zones';
import type { Text } from '@/lib/core/text';
import type { Context } from './context';
import { Output } from './output';
import { repeat } from './repeat';

const PERIOD_MS = 2000;
const CLEAR_SCREEN = '\x1b[H\x1b[2J';

/** Collects output instead of printing it. */
class Frame extends Output {
  text = '';
  value: object = {};

  override line(text: Text | string): void {
    this.text += `${this.t(text)}\n`;
  }

  override result(value: object): void {
    this.value = value;
  }
}

/** Repeats a command, prints its output whenever it changes, and returns its last exit code. */
export async function watch(
  command: (context: Context) => Promise<number>,
  context: Context,
): Promise<number> {
  const { out } = context;
  let shown = '';
  let code = 0;
  const draw = async (): Promise<void> => {
    const before = shown;
    // After an error, even unchanged output is news.
    shown = '';
    const frame = new Frame(false, out.locale, out.subject);
    code = await command({ ...context, out: frame });
    shown = frame.text;
    if (shown === before) return;
    if (process.stdout.isTTY && process.env.TERM !== 'dumb' && !out.json) process.stdout.write(CLEAR_SCREEN);
    const time = zoned(Date.now());
    out.line({
      en: `Updated at ${time}. Press Ctrl-C to stop watching.\n`,
      zh: `更新于 ${time}。按 Ctrl-C 退出。\n`,
    });
    out.line(shown);
    out.record(frame.value);
  };
  // A wrong address must fail at once.
  await draw();
  await repeat(context, PERIOD_MS, draw);
  return code;
}
