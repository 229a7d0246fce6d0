// Writes to Deck's database until it is killed, and prints the acknowledged writes to stdout.
// argv: the number of transactions after which it counts its open files again.
import { readdirSync } from 'node:fs';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { db } from '@/lib/platform/db/client';

const many = Number(process.argv[2]);
const warmUp = Math.ceil(many / 10);
const hands = 4;
let begun = 0;

const put = (key: string, client: Pick<ReturnType<typeof db>, 'setting'> = db()) =>
  client.setting.create({ data: { key, value: 1 }, select: { key: true } });
// Writes to a pipe are synchronous, so the output survives a kill.
const report = (...words: unknown[]) => process.stdout.write(`${words.join(' ')}\n`);
const count = () => report('files', begun, readdirSync('/proc/self/fd').length, process.memoryUsage.rss());

async function rolledBack(n: number): Promise<void> {
  const failing = db().$transaction(async (tx) => {
    await put(`never-${n}`, tx);
    throw new Error('on purpose');
  });
  await Promise.all([put(`beside-${n}`), failing.catch(() => {})]);
  report('kept', `beside-${n}`);
}

async function write(): Promise<void> {
  for (;;) {
    const n = ++begun;
    if (n % 5 === 0) await rolledBack(n);
    else {
      await db().$transaction((tx) => put(`kept-${n}`, tx));
      report('kept', `kept-${n}`);
    }
    // Without turns of the event loop, the loader's cache files stay open and native memory is never freed.
    await nextTurn();
    if (n === warmUp || n === many) count();
  }
}

await Promise.all(Array.from({ length: hands }, write));
