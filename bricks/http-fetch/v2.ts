import type { HttpFetchConfig } from '../kit/fetch/config'
import { readPages } from '../kit/fetch/pages'
import { httpFetchAt } from './definition'

/** The risk that versions 1 and 2 share. */
export const uncheckedReplyRisk = ({ expect, pages = 'one' }: HttpFetchConfig): string => {
  if (pages !== 'one') return 'This version accepts pages that report an error with status 200; version 3 rejects them.'
  return expect === 'json'
    ? 'This version accepts an error body with status 200, and treats the first page of a list as the whole list; version 3 rejects both.'
    : 'This version ignores a Link header that names a next page; version 3 rejects such a response.'
}

/** Version 2 detects neither error bodies nor further pages by itself. */
export default { ...httpFetchAt(2, readPages), replaced: { differs: uncheckedReplyRisk } }
