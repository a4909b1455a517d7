import * as z from 'zod'
import { explainWebSocket } from '../../http/web-socket'
import { tryParseUrl } from './url'

const isHttpUrl = (text: string): boolean => /^https?:\/\//i.test(text.trim()) && tryParseUrl(text.trim()) !== undefined

/**
 * The schema of a setting that holds an http or https URL. Surrounding spaces, tabs and line breaks are removed.
 *
 * @example
 * const config = z.object({ url: httpUrl('Enter a full URL.').max(2000) })
 */
export const httpUrl = (error: string) =>
  z
    .stringFormat('url', isHttpUrl, { error: ({ input }) => explainWebSocket(input) ?? error })
    .overwrite((text) => (isHttpUrl(text) ? text.trim().replace(/[\t\n\r]/g, '') : text))
