// usage: npx tsx bench/counter/print.ts LOG [LINES]
import { mostFrequent, readLog } from './log';

const [log = '', lines = '25'] = process.argv.slice(2);
console.log(mostFrequent(readLog(log), Number(lines)).join('\n'));
