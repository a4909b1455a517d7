import type { HttpFetchConfig } from './config'
import { httpFetchAt } from './definition'
import { readPages } from './pages'

/** The risk that versions 1 and 2 share. */
export const uncheckedReplyRisk = ({ expect, pages = 'one' }: HttpFetchConfig): string => {
  if (pages !== 'one') return 'This version accepts pages that report an error with status 200; version 3 refuses them.'
  return expect === 'json'
    ? 'This version accepts an error body with status 200, and takes the first page of a list for the whole; version 3 refuses both.'
    : 'This version ignores a Link header that names a next page; version 3 refuses such a reply.'
}

/** Version 2 detects neither error bodies nor further pages by itself. */
export default { ...httpFetchAt(2, readPages), replaced: { differs: uncheckedReplyRisk } }
