const AGAIN_MS = 500;

/**
 * Next leaves for the browser's error page if it cannot render the open page again, and whatever was typed is lost.
 * It has no hook for that, so this makes `fetch` repeat such a request once `isUp`. Returns a function that undoes it.
 */
export function retryPage(isUp: () => boolean): () => void {
  const plain = window.fetch;
  window.fetch = async (address, init) => {
    const { pathname, searchParams } = new URL(String(address), location.href);
    if (!searchParams.has('_rsc') || pathname !== location.pathname) return plain(address, init);
    for (;;) {
      try {
        const response = await plain(address, init);
        // A response that breaks off would replace the page with an error too.
        await response.clone().arrayBuffer();
        if (response.status < 502) return response;
      } catch {
        init?.signal?.throwIfAborted();
      }
      do await new Promise((resolve) => setTimeout(resolve, AGAIN_MS));
      while (!isUp());
    }
  };
  return () => {
    window.fetch = plain;
  };
}
