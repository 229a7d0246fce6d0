// Shortens statements, commands and calls, so that repeated ones have the same text.

/** @param {string} text */
const general = (text) =>
  text
    .replace(/\b(?=[a-z]*\d)[a-z\d]{12,}\b|\d+/g, 'N')
    .replace(/\s+/g, ' ')
    .trim()
    .slice(0, 240);

/** @param {string} sql */
const statementText = (sql) =>
  general(
    sql
      .replace(/`main`\.(`\w+`\.)?|[`"]/g, '')
      .replace(/'[^']*'/g, '?')
      .replace(/\?(, ?\?)+/g, '?')
      .replace(/(\w+, \w+, \w+)(, \w+( AS \w+)?)+/g, '$1, …'),
  );

/**
 * Returns the command inside Deck's wrapper. A long script under sudo shows only its label.
 * @param {string} line
 */
function commandText(line) {
  const script = line.replace(/\\0([0-7]{3})/g, (_, code) => String.fromCharCode(Number.parseInt(code, 8)));
  const command = /_c=((?:'[^']*'|\\'|[^\s';])+)/.exec(script)?.[1] ?? script;
  return general(command.replace(/\\?'/g, ''));
}

/**
 * Returns the command that Deck writes to a shell that is already open, or undefined for any other input.
 * @param {unknown} input
 */
function queryText(input) {
  const command = typeof input === 'string' && /^\([^\n']*eval (.*)\) <\/dev\/null/s.exec(input)?.[1];
  return command ? general(command.replace(/\\?'/g, '')) : undefined;
}

/**
 * Returns only the names of functions, because arguments and scripts may hold a password.
 * @param {Uint8Array | string} message
 */
function callText(message) {
  const [, type = '', ...lines] = Buffer.from(message.slice(0, 4000)).toString().split('\n');
  if (type === 'function') return lines[0] ?? type;
  if (type !== 'script') return type;
  const code = lines.join(' ').replace(/(["'])(\\.|(?!\1)[^\\])*(\1|\\?$)/g, '');
  return general(`script: ${[...new Set(code.match(/\w+(?=[({])/g))].join(' ')}`);
}

module.exports = { callText, commandText, queryText, statementText };
