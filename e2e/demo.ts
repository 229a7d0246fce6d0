// The part of `npm run demo` that runs inside the sandbox. Arguments: the Unix socket to serve on, and the browser's address.
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { newDataDir } from '../lib/testing/empty-database.ts';
import { forward } from '../scripts/forward.mjs';
import { arrange } from './support/arrange.ts';
import { startDeck } from './support/server.ts';

const [socket = '', url = ''] = process.argv.slice(2);
process.stdin.on('end', () => process.exit(0)).resume();

// Root on a practice host is close to root on this machine, so the password is not a published one.
const administrator = { username: 'admin', password: randomBytes(8).toString('hex') };
const contents = { administrator, hosts: true, package: 'upload', licence: 'enterprise' } as const;
const dataDir = newDataDir();
await arrange(dataDir, contents);
const deck = await startDeck({ dataDir, env: { DECK_URL: url, DECK_DEMO: '1' } });
await once(forward({ host: '127.0.0.1', port: Number(new URL(deck.url).port) }).listen(socket), 'listening');

console.log(`
  Deck demo   ${url}
  User        ${administrator.username}
  Password    ${administrator.password}

  DolphinDB is simulated: the hosts run real SSH and a test program in place of the database.
  Hosts, package and licence are loaded. Choose "Deploy a cluster". Ctrl-C stops the demo and deletes everything.
  DolphinDB 为模拟器。主机、安装包和授权许可已就绪，请选择“部署集群”。按 Ctrl-C 结束演示并删除全部数据。
`);
