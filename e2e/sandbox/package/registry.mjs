// Serves the sandbox's images to `docker pull`. Implements only the registry calls that an engine sends to a
// mirror.
import { createHash } from 'node:crypto';
import { createReadStream, readFileSync, statSync } from 'node:fs';
import path from 'node:path';

const form = /^\/v2\/(?:[\w./-]+\/(manifests|blobs)\/(sha256:)?([\w.-]+))?$/;
const manifestType = 'application/vnd.docker.distribution.manifest.v2+json';

/** Handles a request for an image in `dir`. Returns false for any other request. */
export function answerRegistry({ url, method }, response, dir) {
  const found = form.exec(url.split('?')[0]);
  if (!found) return false;
  const [, kind, hashed, name] = found;
  if (!kind) {
    response.end('{}');
    return true;
  }
  const file = path.join(dir, hashed ? 'sha256' : 'tags', name);
  const size = statSync(file, { throwIfNoEntry: false })?.size;
  if (size === undefined) {
    response.writeHead(404).end('{"errors":[{"code":"MANIFEST_UNKNOWN"}]}');
    return true;
  }
  const digest = hashed ? name : createHash('sha256').update(readFileSync(file)).digest('hex');
  response.writeHead(200, {
    'content-type': kind === 'manifests' ? manifestType : 'application/octet-stream',
    'content-length': size,
    'docker-content-digest': `sha256:${digest}`,
  });
  if (method === 'HEAD') response.end();
  else createReadStream(file).pipe(response);
  return true;
}
