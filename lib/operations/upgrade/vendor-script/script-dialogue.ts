/** A known prompt of the script, and its answer. */
export interface Question {
  prompt: string;
  answer: string;
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: escape sequences begin with one.
const ESCAPES = /\u001b(?:\[[0-9;?]*[A-Za-z]|[()][0-9A-Z]|[=>])/g;
/** Progress output from wget and unzip that lacks a newline but is not a prompt. */
const AT_WORK = /\d%\[|\.\.\. ?$|^\s*(inflating|extracting|creating|linking): /;
/** unzip would wait forever at its prompt about files from an earlier attempt. */
const REPLACE = /replace .*\? \[y\]es/;

/** Returns a line as displayed: without colours, and only the final text if it was overwritten. */
function plain(line: string): string {
  const output = line.replaceAll(ESCAPES, '').replace(/\r+$/, '');
  return output.slice(output.lastIndexOf('\r') + 1).trimEnd();
}

/** Answers each known prompt once and in order, and detects unexpected ones. */
export class ScriptDialogue {
  private rest = '';
  private answered = 0;

  constructor(
    private readonly questions: readonly Question[],
    private readonly onLine: (line: string) => void,
  ) {}

  /** Takes the script's output and returns the input to type, if any. */
  hear(text: string): string | undefined {
    const lines = (this.rest + text).split('\n');
    this.rest = lines.pop() ?? '';
    for (const line of lines) this.onLine(plain(line));
    const next = this.questions[this.answered];
    if (!next || !plain(this.rest).includes(next.prompt)) return undefined;
    this.answered++;
    return `${next.answer}\n`;
  }

  /** Returns the prompt that a silent script seems to be waiting at; undefined while it is working. */
  waitingWith(): string | undefined {
    const open = plain(this.rest);
    return open === '' || AT_WORK.test(open) ? undefined : open;
  }

  /** Returns a prompt that is known to mean failure, without waiting for silence. */
  stuckWith(): string | undefined {
    const open = plain(this.rest);
    return REPLACE.test(open) ? open : undefined;
  }
}
