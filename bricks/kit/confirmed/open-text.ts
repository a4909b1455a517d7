import { parseResponse } from '../json-text/parse-response'
import { documentText } from '../text-fields'
import { columnsOf } from './describe'
import { openHtml } from './html/open-html'
import { withJsonInText } from './json-in-text'
import { openCsv } from './open-csv'
import { openXml } from './open-xml'
import type { Confirmed } from './schema'
import type { Source } from './source'

/** Opens a response as it was confirmed. Bricks load this file on demand, because it includes every parser. @throws {Fault} if the text is not in that format. */
export function openConfirmed(text: string, format: 'json' | 'csv' | 'xml', confirmed: Confirmed): Source {
  if (confirmed.html) return openHtml(documentText(text), confirmed.html, confirmed)
  if (confirmed.csv) return openCsv(documentText(text), confirmed.csv, columnsOf(confirmed))
  const source = format === 'json' ? { tree: parseResponse(text) } : openXml(documentText(text))
  return confirmed.jsonInText ? withJsonInText(source) : source
}
