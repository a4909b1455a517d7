import type { CodeEntry } from '../kit'

/** The documentation of the brick’s error codes. */
export const codes: Record<string, CodeEntry> = {
  http_error_body: {
    title: 'The response body reports an error',
    cause: 'The status is 2xx, but the body reports an error in a common error field or at “Error path”.',
    remedy:
      'Look up the error in the source’s documentation. If the body is ordinary data and not an error, correct “Error path” or set “If the body reports an error”.',
  },
  more_pages: {
    title: 'The response is only the first page',
    cause: 'A Link header, a flag such as has_more, a cursor or a total shows that the list has more items than the response contains.',
    remedy: 'Choose “Read all pages” after a dry run, or “Use the first page only” if that is all you need.',
  },
  too_many_pages: {
    title: 'The list exceeds the page limit',
    cause: 'The brick has read as many pages as “Max pages” allows, but the source has more, so the list would be incomplete.',
    remedy: 'Raise “Max pages”, request larger pages, or set “At the page limit” to stop.',
  },
  page_without_items: {
    title: 'A page has no list',
    cause: '“Items path” matches no list in one of the pages, or matches several.',
    remedy: 'Compare the path with the response.',
  },
  page_repeated: {
    title: 'A page was repeated',
    cause:
      'The source returned the same items for another page, or linked to a page that was already read. It probably ignores the page parameter.',
    remedy: 'Compare “Pagination” and “Page parameter” with the source’s documentation.',
  },
  item_repeated: {
    title: 'An item is on two pages',
    cause: 'The list changed while it was read, has no stable order, or comes in pages that overlap.',
    remedy: 'Request a stable order or larger pages. If the pages always overlap, set “If an item is on two pages”.',
  },
  list_incomplete: {
    title: 'The number of items is wrong',
    cause:
      'Some items may be missing. The source’s total or page count changed between pages, or differs from what was received. This also happens if the source counts its pages from 0, or if a page before the last had fewer items than “Offset step”.',
    remedy:
      'Compare the pagination settings with the source’s documentation. If the list changed while it was read, the next run may succeed.',
  },
  next_page_unknown: {
    title: 'The list may have more pages',
    cause: 'The first page has no next cursor or link. Either the list has only one page, or the path is wrong.',
    remedy: 'Compare “Next page path” with a response that has several pages. If the path is correct, set “If page 1 has no next page”.',
  },
  pages_by_offset: {
    title: 'Items would be read twice',
    cause: 'The page parameter is an item offset, but “Pagination” increases it by 1 per page.',
    remedy: 'Set “Pagination” to offset, which increases the parameter by the number of items received.',
  },
  page_elsewhere: {
    title: 'The next page is on another host',
    cause: 'The next page’s link points to another host. The brick may only reach the host of its URL, which the owner signed for.',
    remedy: 'Use a cursor or a page number, if the source has one.',
  },
  bad_pages: {
    title: 'The pagination settings are incomplete',
    cause: '“Pagination” is set, but the path of the next page or the page parameter is missing.',
    remedy: 'Fill in “Next page path”, and for a cursor also “Page parameter”.',
  },
  needs_json: {
    title: 'The response must be JSON',
    cause: 'A setting has a path into the response, but “Response format” is text.',
    remedy: 'Set “Response format” to JSON, or remove the path.',
  },
  bad_json_body: {
    title: 'The body is not JSON',
    cause: '“Body format” is JSON, but “Body” is not valid JSON.',
    remedy: 'Correct the text, or send it as text.',
  },
}
