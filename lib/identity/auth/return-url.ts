/** The default page after sign-in. */
const start = '/clusters';

/** Any origin works, because only the path is used. */
const BASE = 'http://deck';

/** Returns the Deck page to open after sign-in. A missing or external URL yields the default page. */
export function returnUrl(wanted: unknown): string {
  if (typeof wanted !== 'string' || wanted.length > 2000 || !wanted.startsWith('/')) return start;
  if (!URL.canParse(wanted, BASE)) return start;
  // Parse it as a browser would: a backslash is a slash, control characters are dropped and `..` is resolved. Each
  // of these can turn a path into another host.
  const { origin, pathname, search } = new URL(wanted, BASE);
  if (origin !== BASE || pathname.startsWith('//') || pathname.startsWith('/sign-in')) return start;
  return pathname + search;
}

/** Returns the address of the sign-in page that leads back to `wanted`. */
export function signInUrl(wanted: unknown): string {
  const { pathname, searchParams } = new URL(returnUrl(wanted), BASE);
  // Next adds this to the requests of its own navigation.
  searchParams.delete('_rsc');
  const back = searchParams.size > 0 ? `${pathname}?${searchParams}` : pathname;
  return back === start || back === '/' ? '/sign-in' : `/sign-in?back=${encodeURIComponent(back)}`;
}
