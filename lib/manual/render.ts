import path from 'node:path';
import GithubSlugger from 'github-slugger';
import { Marked, type TokenizerExtension, type Tokens } from 'marked';
import { addressOfFile } from './page-files';

export interface ManualText {
  /** The path below `docs`, from which the page's links start. */
  file: string;
  markdown: string;
}

const escapeHtml = (text: string): string => text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** Returns a link's URL inside Deck, or undefined for files that Deck does not serve, such as developer docs. */
function addressOf(href: string, from: string): string | undefined {
  if (/^(https?:|#)/.test(href)) return href;
  const [target = '', anchor] = href.split('#');
  const address = addressOfFile(path.posix.join(path.posix.dirname(from), target));
  return address && anchor ? `${address}#${anchor}` : address;
}

/** CommonMark does not end bold text between punctuation and a letter. Chinese has no space there. */
const bold: TokenizerExtension = {
  name: 'bold',
  level: 'inline',
  tokenizer(source) {
    const [raw, text] = /^\*\*([^*\s`](?:[^*\n`]*[^*\s`])?)\*\*/.exec(source) ?? [];
    return raw && text ? { type: 'strong', raw, text, tokens: this.lexer.inlineTokens(text) } : undefined;
  },
};

/** Returns a page of the manual as HTML. Headings get the ids that they have on GitHub, and raw HTML is shown as text. */
export function renderManual({ file, markdown }: ManualText): string {
  const slugger = new GithubSlugger();
  const marked = new Marked({
    extensions: [bold],
    renderer: {
      html: ({ text }: Tokens.HTML | Tokens.Tag) => (text.startsWith('<!--') ? '' : escapeHtml(text)),
      heading({ tokens, depth, text }) {
        return `<h${depth} id="${escapeHtml(slugger.slug(text))}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
      },
      link({ href, tokens }) {
        const address = addressOf(href, file);
        const label = this.parser.parseInline(tokens);
        return address ? `<a href="${escapeHtml(address)}" rel="noreferrer">${label}</a>` : label;
      },
      image: ({ href, text }) =>
        `<img src="${escapeHtml(addressOf(href, file) ?? '')}" alt="${escapeHtml(text)}" loading="lazy">`,
    },
  });
  // The console has its own language switch.
  const body = markdown.replace(/^\[(中文|English)\]\([^)]*\)$/m, '');
  return marked.parse(body, { async: false });
}
