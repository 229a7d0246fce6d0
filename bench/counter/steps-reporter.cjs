// A Playwright reporter that writes the period of each outermost step beside the counter's log.
const { appendFileSync } = require('node:fs');

module.exports = class StepsReporter {
  /** @type {NonNullable<import('@playwright/test/reporter').Reporter['onStepEnd']>} */
  onStepEnd(_test, _result, { category, parent, title, startTime, duration }) {
    if (category !== 'test.step' || parent) return;
    const from = startTime.getTime();
    const period = { name: title, from, to: from + duration };
    appendFileSync(`${process.env.COUNT_LOG}.steps`, `${JSON.stringify(period)}\n`);
  }
};
