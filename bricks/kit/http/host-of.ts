import { parseUrl } from '../standards/url/url'

/**
 * Returns a URL’s host in the form that permissions use: with `:port` only if the port is not the scheme’s default.
 *
 * @example
 * hostOf('https://api.example.com:443/price') // => 'api.example.com'
 */
export const hostOf = (url: string): string => parseUrl(url).host
