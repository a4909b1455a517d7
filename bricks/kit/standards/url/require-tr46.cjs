/**
 * Loads the tables for international domain names on first use. Parsing a URL is synchronous, so this needs `require`. Pages would have to
 * download the tables in advance, so next.config.ts makes it return undefined there.
 * @type {() => typeof import('tr46') | undefined}
 */
module.exports = () => require('tr46')
