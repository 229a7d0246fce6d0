// A built Deck, as a user has it: the command line, the API and a webhook.
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import type { Answers } from '@/lib/api/answers';
import { bundled } from '../support/bundle.ts';
import { type Deck as Server, startDeck } from '../support/server.ts';

export const PASSWORD = 'Walk-pass-1';
/** Only catches hangs. */
const ANSWER_MS = 10 * 60_000;

export interface Node {
  alias: string;
  role: string;
  host: string;
  port: number;
}

export type State = Answers & { nodes: { alias: string; condition: string }[] };

export interface Message {
  subject: string;
  text: string;
  alerts: { effect?: { kind: string } }[];
}

/** Deck has answered with an error. */
export class Refusal extends Error {
  constructor(
    readonly status: number,
    readonly code: string,
    text: string,
  ) {
    super(`${code}: ${text}`);
  }
}

export class Deck {
  /** The API's path of the cluster. */
  cluster = '';
  private token = '';

  private constructor(
    readonly server: Server,
    private readonly program: string,
  ) {}

  static async start(): Promise<Deck> {
    const deck = new Deck(...(await Promise.all([startDeck(), bundled('lib/cli/main.ts')])));
    const created = await deck.must(`echo correct-horse-9 | deck create-admin walker`);
    deck.token = /deck_[\w-]{43}/.exec(created)?.[0] ?? '';
    return deck;
  }

  /** Runs a shell line in which `deck` is the command. */
  shell(line: string): Promise<{ ok: boolean; text: string }> {
    const env = {
      ...process.env,
      ...this.server.database,
      DECK_URL: this.server.url,
      DECK_TOKEN: this.token,
      DECK_ADMIN_PASSWORD: PASSWORD,
    };
    const script = `deck() { '${process.execPath}' --conditions=react-server '${this.program}' "$@"; }; ${line}`;
    return new Promise((resolve) => {
      execFile('sh', ['-c', script], { env }, (error, out, err) => resolve({ ok: !error, text: out + err }));
    });
  }

  async must(line: string): Promise<string> {
    const { ok, text } = await this.shell(line);
    if (!ok) throw new Error(`${line}\n${text}`);
    return text;
  }

  async call<T>(path: string, body?: object): Promise<T> {
    const response = await fetch(`${this.server.url}/api/v1${path}`, {
      method: body ? 'POST' : 'GET',
      headers: { authorization: `Bearer ${this.token}`, 'content-type': 'application/json' },
      body: JSON.stringify(body),
      signal: AbortSignal.timeout(ANSWER_MS),
    });
    const answer = await response.json();
    if (response.ok) return answer;
    const { code, text, seen = '' } = answer.error ?? answer;
    throw new Refusal(response.status, code, `${text?.en ?? JSON.stringify(answer)} ${seen}`);
  }

  list = async <T>(path: string): Promise<T[]> => (await this.call<{ items: T[] }>(path)).items;
  state = (): Promise<State> => this.call(`${this.cluster}/state`);
  /** Leaves out their status, which no input accepts. */
  async nodes(): Promise<Node[]> {
    const listed: Node[] = await this.list(`${this.cluster}/nodes`);
    return listed.map(({ alias, role, host, port }) => ({ alias, role, host, port }));
  }

  /** Adds a channel with Deck's default rules. */
  async listen(hear: (message: Message) => void): Promise<void> {
    const receiver = createServer((request, response) => {
      json(request).then(
        (message) => response.end(() => hear(message as Message)),
        () => response.destroy(),
      );
    });
    await once(receiver.listen(0, '127.0.0.1'), 'listening');
    const url = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}/`;
    const channel = { name: 'walk', enabled: true, severity: 'warning', language: 'en' };
    await this.call('/channels', { ...channel, kind: 'webhook', preset: 'json', url });
  }
}
