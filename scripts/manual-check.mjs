// Checks the manual and comments: both languages are present, anchors exist, and no missing file is cited.
import path from 'node:path';
import GithubSlugger from 'github-slugger';
import { marked } from 'marked';
import { parseSync } from 'oxc-parser';

/** For developers, in English only. */
const NOT_IN_MANUAL = /^docs\/(assumptions\.md$|dev\/|adr\/)/;

/** Returns one line for each page of the manual that lacks a language, or that Deck would not serve. */
export function languageFaults(files, served) {
  const names = files
    .filter((file) => !NOT_IN_MANUAL.test(file))
    .flatMap((file) => /^docs\/(?:zh\/)?(.+)\.md$/.exec(file)?.[1] ?? []);
  const pages = ['README', ...served];
  const wanted = [...new Set([...pages, ...names])].flatMap((name) => [
    `docs/${name}.md`,
    `docs/zh/${name}.md`,
  ]);
  return [
    ...['README.md', 'README.zh.md', ...wanted]
      .filter((file) => !files.includes(file))
      .map((file) => `${file} is missing`),
    ...[...new Set(names)]
      .filter((name) => !pages.includes(name))
      .map((name) => `docs/${name}.md is not listed in lib/manual/pages.json`),
  ];
}

function outline(text) {
  const slugger = new GithubSlugger();
  const found = { anchors: new Set(), links: [] };
  marked.walkTokens(marked.lexer(text), (token) => {
    if (token.type === 'heading') found.anchors.add(slugger.slug(token.text));
    if (token.type === 'link') found.links.push(token.href);
  });
  return found;
}

/** Returns one line for each link to a heading that does not exist. `read` returns the text of a file. */
export function anchorFaults(files, read) {
  const pages = new Map(
    files.filter((file) => file.endsWith('.md')).map((file) => [file, outline(read(file))]),
  );
  return [...pages].flatMap(([file, { links }]) =>
    links.flatMap((link) => {
      const [target, anchor] = decodeURI(link).split('#');
      const page = pages.get(target ? path.join(path.dirname(file), target) : file);
      return anchor && page && !page.anchors.has(anchor) ? `${file}: ${link} leads to no heading` : [];
    }),
  );
}

const CITED = /(?<![\w/.:-])(?:\.\.?\/)*[\w-][\w./-]*\.(?:md|tsv)\b|\b[Ss]eeds? \d{3}\b/g;

function commentsOf(file, text) {
  if (/\.(tsx?|mjs|cjs)$/.test(file)) return parseSync(file, text).comments.map(({ value }) => value);
  return /\.(sh|prisma|sql|css|c|ya?ml|dos)$/.test(file) ? (text.match(/(#|\/\/|\/\*|--).*/g) ?? []) : [];
}

/** Returns one line for each comment that cites a document that is neither in the repository nor a URL. */
export function citationFaults(files, read) {
  const exists = (name) => files.some((file) => `/${file}`.endsWith(`/${name.replace(/^(\.\.?\/)+/, '')}`));
  return files
    .filter((file) => !/\.(png|ico|md|json|gz)$/.test(file))
    .flatMap((file) =>
      commentsOf(file, read(file))
        .flatMap((comment) => comment.replace(/https?:\/\/\S+/g, '').match(CITED) ?? [])
        .filter((name) => !exists(name))
        .map((name) => `${file}: a comment cites ${name}, which is not in the repository`),
    );
}
