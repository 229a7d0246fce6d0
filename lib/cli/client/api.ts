import { once } from 'node:events';
import { createReadStream } from 'node:fs';
import http, { type ClientRequest, type IncomingMessage } from 'node:http';
import https from 'node:https';
import { text } from 'node:stream/consumers';
import { checkServerIdentity, type PeerCertificate } from 'node:tls';
import type { Page } from '@/lib/api/paging';
import type { Cluster } from '@/lib/api/requests/clusters';
import type { Problem } from '@/lib/api/schemas';
import { AppError, isDatabaseCode } from '@/lib/core/errors/errors';
import { show } from '@/lib/core/show';
import type { Text } from '@/lib/core/text';
import type { CommandScope } from '../advice/commands';
import { expiryNote, tokenAdvice } from '../advice/token';
import type { Connection } from './connection';
import { EXIT, Failure, failure } from './failure';
import { Retries } from './retries';
import { notDeck, unreachable } from './wrong-address';

/** A review inspects every host, and hosts that are down take their whole timeout. */
const TIMEOUT_MS = { GET: 120_000, POST: 600_000 };
const PAGE_SIZE = 500;

interface Request {
  method: 'GET' | 'POST';
  path: string;
  body?: object;
  key?: string;
  file?: Upload;
  /** Replaces the timeout. */
  signal?: AbortSignal;
}

interface Upload {
  path: string;
  size: number;
  onProgress(bytes: number): void;
}

/** An upload may take hours, so only a pause times out. */
function stream({ path, size, onProgress }: Upload, sent: ClientRequest): void {
  const source = createReadStream(path, { end: size - 1 });
  sent.setTimeout(TIMEOUT_MS.POST, () => sent.destroy(new Error('the upload made no progress')));
  sent.once('close', () => source.destroy());
  source.on('error', (error) => sent.destroy(error)).pipe(sent);
  source.on('data', () => onProgress(source.bytesRead));
}

function exitCodeOf(status: number, code: string): number {
  if (isDatabaseCode(code)) return EXIT.problem;
  if ([400, 404, 405, 413].includes(status)) return EXIT.usage;
  if (status === 401 || status > 500) return EXIT.noAccess;
  return status === 500 ? EXIT.problem : EXIT.rejected;
}

/** A certificate that the user has named identifies Deck at any address. In a container, Deck cannot know its own. */
const identityCheck =
  (ca = '') =>
  (host: string, certificate: PeerCertificate): Error | undefined =>
    ca.replace(/\s/g, '').includes(`-${certificate.raw.toString('base64')}-`)
      ? undefined
      : checkServerIdentity(host, certificate);

type Reviver = (key: string, value: unknown) => unknown;

function parsed(
  body: string,
  reviver?: Reviver,
): { error?: Partial<Problem>; clusterId?: string; clusterName?: string } | undefined {
  try {
    return JSON.parse(body, reviver) ?? undefined;
  } catch {
    return undefined;
  }
}

interface Options {
  reviver?: Reviver | undefined;
  /** Learns which cluster and run the requests are about. */
  subject?: CommandScope;
  /** Goes with every change. */
  note?: string | undefined;
  /** Gets what the user should know while the command runs. */
  notify?(notice: Text): void;
}

/** The client of /api/v1. Its methods throw `Failure`. */
export class Api {
  /** The ids of the clusters that the requests so far were about. */
  readonly touched = new Set<string>();
  readonly retries: Retries;
  private readonly subject: CommandScope;
  private hasToldOfExpiry = false;

  constructor(
    private readonly connection: Connection,
    private readonly options: Options = {},
  ) {
    this.retries = new Retries(options.notify);
    this.subject = options.subject ?? {};
  }

  /** Returns the address of one of the console's pages. */
  page(path: string): string {
    return new URL(path, this.connection.url).href;
  }

  get<T>(path: string): Promise<T> {
    return this.retries.run(() => this.send({ method: 'GET', path }));
  }

  /** Reads what a command can do without, so it neither retries nor fails. */
  tryGet<T>(path: string): Promise<T | undefined> {
    return this.send<T>({ method: 'GET', path, signal: AbortSignal.timeout(5000) }).catch(() => undefined);
  }

  /** Posts a request that only reads, such as a review. */
  query<T>(path: string, body: object = {}): Promise<T> {
    return this.retries.run(() => this.send({ method: 'POST', path, body }), true);
  }

  /** Makes a change. Only one with an idempotency key is retried. */
  post<T>(path: string, body: object = {}, key?: string): Promise<T> {
    const request = { method: 'POST', path, body: { ...body, note: this.options.note }, key } as const;
    return key ? this.retries.run(() => this.send(request)) : this.send(request);
  }

  /** Streams a file. It is retried, because Deck stores the same file only once. */
  upload<T>(path: string, name: string, file: Upload): Promise<T> {
    const { note } = this.options;
    const query = `name=${encodeURIComponent(name)}${note ? `&note=${encodeURIComponent(note)}` : ''}`;
    return this.retries.run(() => this.send({ method: 'POST', path: `${path}?${query}`, file }));
  }

  /** Reads the pages of a list until it ends, or has given `most` items. */
  async list<T>(
    path: string,
    filter: Record<string, string | undefined> = {},
    most = Infinity,
  ): Promise<T[]> {
    const items: T[] = [];
    const query = new URLSearchParams();
    for (const [name, value] of Object.entries(filter)) if (value !== undefined) query.set(name, value);
    for (;;) {
      query.set('limit', String(Math.min(PAGE_SIZE, most - items.length)));
      const page = await this.get<Page<T>>(`${path}?${query}`);
      items.push(...page.items);
      if (!page.next || items.length >= most) return items;
      query.set('cursor', page.next);
    }
  }

  /** Yields the fields of each server-sent event, until Deck closes the stream or `signal` is aborted. A `change` is posted, and never retried. */
  async *events(
    path: string,
    signal: AbortSignal,
    change?: object,
  ): AsyncGenerator<Record<string, string | undefined>> {
    try {
      const body = change && { ...change, note: this.options.note };
      const { sent, response } = await this.open({ method: body ? 'POST' : 'GET', path, body, signal });
      sent.setTimeout(TIMEOUT_MS.GET, () => sent.destroy());
      if (!response.headers['content-type']?.startsWith('text/event-stream'))
        throw this.rejection(response, parsed(await text(response))?.error);
      let rest = '';
      for await (const chunk of response.setEncoding('utf8')) {
        const blocks = `${rest}${chunk}`.split('\n\n');
        rest = blocks.pop() ?? '';
        for (const block of blocks)
          yield Object.fromEntries(block.split('\n').map((line) => line.split(/: (.*)/s, 2)));
      }
    } catch (error) {
      if (error instanceof Failure) throw error;
      if (!signal.aborted) throw unreachable(this.connection.url, error as Error);
    }
  }

  async cluster(nameOrId: string): Promise<Cluster> {
    const all = await this.list<Cluster>('/clusters');
    const found = all.find(({ name }) => name === nameOrId) ?? all.find(({ id }) => id === nameOrId);
    if (found) {
      this.subject.cluster = found.name;
      return found;
    }
    const error = new AppError('NOT-FOUND', {
      en: `There is no cluster ${show(nameOrId)}, or the token does not have access to it.`,
      zh: `集群 ${show(nameOrId)} 不存在，或该令牌无权访问。`,
      remedy: { en: 'Run "deck status" to list the clusters.', zh: '请执行“deck status”查看集群列表。' },
    });
    throw failure(error, EXIT.usage);
  }

  private async send<T>(request: Request): Promise<T> {
    const { url } = this.connection;
    const { response, body } = await this.exchange(request).catch((error: NodeJS.ErrnoException) => {
      throw unreachable(url, error);
    });
    const status = response.statusCode ?? 0;
    const value = parsed(body, this.options.reviver);
    const clusterId = /^\/clusters\/([\w-]+)/.exec(request.path)?.[1] ?? value?.clusterId;
    if (clusterId) this.touched.add(clusterId);
    this.subject.run = /^\/runs\/([\w-]+)/.exec(request.path)?.[1] ?? this.subject.run;
    this.subject.cluster = value?.clusterName ?? this.subject.cluster;
    if (status >= 300 || typeof value !== 'object') throw this.rejection(response, value?.error);
    this.retries.hasAnswered = true;
    return value as T;
  }

  private rejection(response: IncomingMessage, error: Partial<Problem> | undefined): Failure {
    const status = response.statusCode ?? 0;
    if (!error?.code || !error.text) return notDeck(this.connection.url, response, this.retries.hasAnswered);
    const problem = error as Problem;
    const shown = status === 401 ? tokenAdvice(problem, this.connection.source) : problem;
    return new Failure(problem, exitCodeOf(status, problem.code), status > 500, shown);
  }

  private async exchange(request: Request): Promise<{ response: IncomingMessage; body: string }> {
    const { sent, response } = await this.open(request);
    return { response, body: await text(response).finally(() => sent.destroy()) };
  }

  private async open(request: Request): Promise<{ sent: ClientRequest; response: IncomingMessage }> {
    const { method, path, body, key, file, signal } = request;
    const { url, token, ca } = this.connection;
    const headers = {
      authorization: `Bearer ${token}`,
      ...(body && { 'content-type': 'application/json' }),
      // With "close", a rejection would reset the connection before its reason is read.
      ...(file && {
        'content-type': 'application/octet-stream',
        'content-length': file.size,
        connection: 'keep-alive',
      }),
      ...(key && { 'idempotency-key': key }),
    };
    const options = {
      method,
      headers,
      ca,
      checkServerIdentity: identityCheck(ca),
      agent: false,
      signal: signal ?? (file ? undefined : AbortSignal.timeout(TIMEOUT_MS[method])),
    };
    const sent = (url.protocol === 'https:' ? https : http).request(`${url}${path}`, options);
    if (signal) sent.setTimeout(TIMEOUT_MS.POST, () => sent.destroy());
    if (file) stream(file, sent);
    else sent.end(body && JSON.stringify(body));
    const [response] = (await once(sent, 'response')) as [IncomingMessage];
    // From here on, reading the response reports the same error.
    sent.on('error', () => {});
    const expiry = Date.parse(String(response.headers['token-expires']));
    if (expiry && !this.hasToldOfExpiry) {
      this.options.notify?.(expiryNote(expiry, this.connection.source));
      this.hasToldOfExpiry = true;
    }
    return { sent, response };
  }
}
