import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { isValidElement } from 'react';
import { vi } from 'vitest';

type Input = Record<string, unknown>;

/** The outcome of a request. `code` is absent if it succeeded. */
export interface Answer {
  code?: string | undefined;
  /** Everything that the browser would receive. */
  text: string;
}

export type Handler = (request: Request, context: { params: Promise<object> }) => Promise<Response>;
export type Action = (...input: unknown[]) => Promise<{ ok: boolean; error?: { code: string } }>;
type Component = (props: object) => unknown;

export const sources: string[] = readdirSync('app', { recursive: true, encoding: 'utf8' })
  .filter((file) => /\.tsx?$/.test(file) && !file.includes('.test.'))
  .map((file) => path.join('app', file));

const addressOf = (file: string) =>
  `/${path
    .dirname(file)
    .split('/')
    .slice(1)
    .filter((part) => !part.startsWith('('))
    .join('/')}`;

export interface Surface {
  routes: Map<string, Handler>;
  actions: Map<string, Action>;
  pages: Map<string, Component>;
  layouts: Map<string, Component>;
}

/**
 * Replaces client components with references that cannot be called, as Next does on the server. This saves loading
 * them. Only a test file that uses `vi.mock`, and so has its own modules, may call it.
 */
export function stubClientComponents(): void {
  const shared = readdirSync('components', { recursive: true, encoding: 'utf8' }).map((file) =>
    path.join('components', file),
  );
  for (const file of [...sources, ...shared].filter((each) => each.endsWith('.tsx'))) {
    const text = readFileSync(file, 'utf8');
    if (!text.startsWith("'use client'") || /^export (?!function [A-Z]|interface |type )/m.test(text))
      continue;
    const reference = () => {
      throw new Error(`the server called a component of ${file}`);
    };
    const names = [...text.matchAll(/^export function (\w+)/gm)];
    vi.doMock(path.resolve(file), () => Object.fromEntries(names.map(([, name]) => [name, reference])));
  }
}

/** Imports everything that a browser can call, by the names that the rules use. */
export async function loadSurface(): Promise<Surface> {
  const found: Surface = { routes: new Map(), actions: new Map(), pages: new Map(), layouts: new Map() };
  for (const file of [...sources, 'lib/page-data/sign-in-actions.ts']) {
    const load = () => import(path.resolve(file));
    if (file.endsWith('/route.ts')) {
      for (const [method, handler] of Object.entries<Handler>(await load()))
        if (/^[A-Z]+$/.test(method)) found.routes.set(`${method} ${addressOf(file)}`, handler);
    } else if (file.endsWith('/page.tsx')) {
      found.pages.set(`page ${addressOf(file)}`, (await load()).default);
    } else if (file.endsWith('/layout.tsx') && file.includes('(console)')) {
      found.layouts.set(`layout ${addressOf(file)}`, (await load()).default);
    } else if (/^'use server'/.test(readFileSync(file, 'utf8'))) {
      for (const [name, action] of Object.entries<Action>(await load())) {
        if (found.actions.has(name)) throw new Error(`two actions are named ${name}`);
        found.actions.set(name, action);
      }
    }
  }
  return found;
}

/** Splits an input into path parameters and the rest. */
function split(name: string, input: Input): { params: Input; rest: Input } {
  const names = [...name.matchAll(/\[(\w+)\]/g)].map(([, param = '']) => param);
  const params = Object.fromEntries(names.map((param) => [param, input[param] ?? '1']));
  return { params, rest: Object.fromEntries(Object.entries(input).filter(([key]) => !names.includes(key))) };
}

/** Runs the server components in a tree. Client components are reduced to their props, which is what Next sends. */
async function resolve(value: unknown): Promise<unknown> {
  if (isValidElement<object>(value)) {
    const { type, props } = value;
    const isServer = typeof type === 'function' && type.constructor.name === 'AsyncFunction';
    return resolve(isServer ? await (type as Component)(props) : props);
  }
  if (typeof value !== 'object' || value === null) return typeof value === 'function' ? '' : String(value);
  const parts: unknown[] = [];
  const entries = value instanceof Map || value instanceof Set ? [...value.entries()] : Object.entries(value);
  for (const [key, part] of entries) parts.push(key, await resolve(part));
  return parts;
}

/**
 * Renders a page or layout in isolation, as a client can request from Next. Redirects and "not found" become error
 * codes.
 */
export async function render(name: string, component: Component, input: Input): Promise<Answer> {
  const { params, rest } = split(name, input);
  try {
    const tree = await component({ params: Promise.resolve(params), searchParams: Promise.resolve(rest) });
    return { text: JSON.stringify(await resolve(tree)) };
  } catch (error) {
    const { digest = '' } = error as { digest?: string };
    if (digest.includes(';404')) return { code: 'NOT-FOUND', text: '' };
    if (digest.includes(';/forbidden')) return { code: 'AUTH-FORBIDDEN', text: '' };
    if (digest.includes(';/sign-in')) return { code: 'AUTH-REQUIRED', text: '' };
    if (digest.startsWith('NEXT_REDIRECT')) return { text: digest };
    throw error;
  }
}
