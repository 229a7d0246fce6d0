// What a browser tab stores belongs to one user: scripts, unsaved edits and the wizard's password.

const OWNER = 'deck-owner';
const CHANNEL = 'deck-sign-out';

const values = new Map<string, object>();
const listeners = new Set<() => void>();
let owner: string | undefined;

/** Without storage, a value lasts only while the page is open. */
function withStorage<T>(use: (storage: Storage) => T): T | undefined {
  try {
    return use(sessionStorage);
  } catch {
    return undefined;
  }
}

function notify(): void {
  for (const listener of listeners) listener();
}

function clear(): void {
  values.clear();
  withStorage((storage) => storage.clear());
}

export function tabValue<T extends object>(key: string, empty: T): T {
  if (!values.has(key)) {
    const stored = withStorage((storage): T | null => JSON.parse(storage.getItem(key) ?? 'null'));
    values.set(key, stored ? { ...empty, ...stored } : empty);
  }
  return values.get(key) as T;
}

export function setTabValue<T extends object>(key: string, value: T, empty: T): void {
  values.set(key, value);
  // A page that is still open after a sign-out must not store anything again.
  if (owner)
    withStorage((storage) =>
      value === empty ? storage.removeItem(key) : storage.setItem(key, JSON.stringify(value)),
    );
  notify();
}

export function watchTabValues(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Clears the tab unless it is already this user's, so a session that expired costs no work. Returns whether it did. */
export function claimTab(userId: string): boolean {
  const before = owner ?? withStorage((storage) => storage.getItem(OWNER));
  owner = userId;
  if (before === userId) return false;
  clear();
  withStorage((storage) => storage.setItem(OWNER, userId));
  return true;
}

function releaseTab(): void {
  owner = undefined;
  clear();
  notify();
}

/** Clears this tab and the browser's other tabs, which share its session. */
export function releaseTabs(): void {
  releaseTab();
  const channel = new BroadcastChannel(CHANNEL);
  channel.postMessage(null);
  channel.close();
}

/** Clears this tab when the user signs out in another one. Returns the function that stops listening. */
export function followSignOut(): () => void {
  const channel = new BroadcastChannel(CHANNEL);
  channel.onmessage = releaseTab;
  return () => channel.close();
}
