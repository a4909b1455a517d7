import { hostOf } from '../http/host-of'

const LOOPBACK = /^(?:127(?:\.\d+){3}|\[::1\]|(?:.+\.)?localhost)$/
const IP_ADDRESS = /^(?:[\d.]+|\[.*\])$/
/** The labels under which countries register names, as in `co.uk`. Results depend on this list, so the Public Suffix List, which changes, is not used. */
const COUNTRY_SUFFIX = /\.(?:ac|co|com|edu|go|gob|gouv|gov|govt|ne|net|or|org)\.[a-z]{2}$/
const DEMO_EXCHANGE = /^https:\/\/(market\.demo\.invalid\/[^/?#]*)/

/**
 * Returns who serves a URL: its registrable domain or its IP address. Sources are independent if their providers differ. Each loopback port
 * and each exchange of the demo market is a provider of its own.
 * @example providerOf('https://api.exchange.coinbase.com/products') // 'coinbase.com'
 */
export function providerOf(url: string): string {
  const host = hostOf(url)
  const name = host.replace(/\.?(?::\d+)?$/, '')
  if (LOOPBACK.test(name)) return `localhost${/:\d+$/.exec(host) ?? ''}`
  if (IP_ADDRESS.test(name)) return name
  const labels = name.split('.').slice(COUNTRY_SUFFIX.test(name) ? -3 : -2)
  return DEMO_EXCHANGE.exec(url)?.[1] ?? labels.join('.')
}
