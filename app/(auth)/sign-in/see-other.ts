/** A redirect that may be relative, because behind a proxy the request's own address is not the browser's. */
export const seeOther = (location: string): Response =>
  new Response(null, { status: 303, headers: { Location: location, 'Cache-Control': 'no-store' } });
