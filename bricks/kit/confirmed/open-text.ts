import { parseLossless } from '../json/json'
import { documentText } from '../text-fields'
import { columnsOf } from './describe'
import { openCsv } from './open-csv'
import { openXml } from './open-xml'
import type { Confirmed } from './schema'
import type { Source } from './source'

/** Opens a response as it was confirmed. @throws {Fault} if the text is not in that format. */
export function openConfirmed(text: string, format: 'json' | 'csv' | 'xml', confirmed: Confirmed): Source {
  if (format === 'json') return { tree: parseLossless(text) }
  return confirmed.csv ? openCsv(documentText(text), confirmed.csv, columnsOf(confirmed)) : openXml(documentText(text))
}
