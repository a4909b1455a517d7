import { describe, expect, it } from 'vitest'
import { fakeHttp, runBrick } from '../kit/run-brick.fixture'
import httpFetch from '.'

const url = 'https://api.example.com/price?a=1'
const holdings = [10, 20, 30, 40, 50].map((v) => ({ v }))

interface Page {
  body: unknown
  link?: string
}

const paged = (config: Record<string, unknown>, answer: (at: URL) => Page) => {
  const fake = fakeHttp(({ url: asked }) => {
    const { body, link } = answer(new URL(asked))
    return { body: JSON.stringify(body), headers: link === undefined ? {} : { link } }
  })
  const ran = runBrick(httpFetch, { config: { url, itemsPath: '$.data', ...config }, http: fake.http })
  return { ran, searches: () => fake.asked.map((each) => new URL(each.url).search) }
}
const refusal = (config: Record<string, unknown>, answer: (at: URL) => Page) =>
  paged(config, answer).ran.then(
    () => 'none',
    ({ code }) => code,
  )

/** As a database behind `offset` answers: two items from there on. */
const byOffset =
  (name = 'offset') =>
  (at: URL): Page => {
    const from = Number(at.searchParams.get(name))
    return { body: { total: 5, data: holdings.slice(from, from + 2) } }
  }

describe('pages by offset', () => {
  it('go on from what the pages before held', async () => {
    const { ran, searches } = paged({ pages: 'offset' }, byOffset())
    expect((await ran).outputs.body).toEqual(holdings)
    expect(searches()).toEqual(['?a=1&offset=0', '?a=1&offset=2', '?a=1&offset=4', '?a=1&offset=5'])
  })
  it('may be called otherwise, and grow by a step that is set', async () => {
    const { ran, searches } = paged({ pages: 'offset', pageParam: 'skip', pageStep: 2 }, byOffset('skip'))
    expect((await ran).outputs.body).toEqual(holdings)
    expect(searches()).toEqual(['?a=1&skip=0', '?a=1&skip=2', '?a=1&skip=4', '?a=1&skip=5'])
  })
  it('end where the source’s count is reached', async () => {
    const { ran, searches } = paged({ pages: 'offset', totalPath: '$.total' }, byOffset())
    expect((await ran).outputs.body).toEqual(holdings)
    expect(searches()).toHaveLength(3)
  })
  it('are refused where fewer or more items came than the source counts', async () => {
    const counts = (total: unknown) => (at: URL) => ({ body: { ...(byOffset()(at).body as object), total } })
    expect(await refusal({ pages: 'offset', totalPath: '$.total' }, counts(6))).toBe('list_incomplete')
    expect(await refusal({ pages: 'offset', totalPath: '$.total' }, counts(3))).toBe('list_incomplete')
    expect(await refusal({ pages: 'offset', totalPath: '$.total' }, counts('many'))).toBe('list_incomplete')
  })
  it('are refused where a page held fewer than the step and more followed', async () => {
    expect(await refusal({ pages: 'offset', pageStep: 3 }, byOffset())).toBe('list_incomplete')
    // The step leads behind the end, where nothing would follow.
    expect(await refusal({ pages: 'offset', pageStep: 10 }, byOffset())).toBe('list_incomplete')
    // The last page of a list is seldom full.
    expect(
      (await paged({ pages: 'offset', pageStep: 10 }, (at) => ({ body: { data: at.searchParams.get('offset') === '0' ? [1] : [] } })).ran)
        .outputs.body,
    ).toEqual([1])
  })
  it('are held to the source’s count less what the first offset leaves out', async () => {
    const { ran } = paged({ pages: 'offset', totalPath: '$.total', firstPage: 2 }, byOffset())
    expect((await ran).outputs.body).toEqual(holdings.slice(2))
    expect((await paged({ pages: 'offset', totalPath: '$.total', firstPage: 9 }, byOffset()).ran).outputs.body).toEqual([])
  })
  it('count from 1 where the first offset is 1', async () => {
    // As SCIM pages (RFC 7644, 3.4.2.4): startIndex is 1-based, and totalResults counts all.
    const scim = (at: URL) => {
      const from = Number(at.searchParams.get('startIndex')) - 1
      return { body: { totalResults: 5, data: holdings.slice(from, from + 2) } }
    }
    const { ran } = paged({ pages: 'offset', pageParam: 'startIndex', firstPage: 1, totalPath: '$.totalResults' }, scim)
    expect((await ran).outputs.body).toEqual(holdings)
  })
})

describe('pages asked for in the body', () => {
  const items = (config: Record<string, unknown>, answer: (body: string) => unknown) => {
    const fake = fakeHttp(({ body = '' }) => ({ body: JSON.stringify(answer(body)) }))
    const settings = { url, method: 'POST', pageIn: 'body', itemsPath: '$.data', ...config }
    return runBrick(httpFetch, { config: settings, http: fake.http }).then(({ outputs }) => ({ list: outputs.body, asked: fake.asked }))
  }
  it('stand in JSON, also inside, beside what is there', async () => {
    // As GitHub’s GraphQL API pages: pageInfo { hasNextPage endCursor }, with null after the last page.
    const config = { pages: 'cursor', pageParam: 'variables.after', nextPath: '$.end', body: '{"query":"q","variables":{"first":1}}' }
    const { list, asked } = await items(config, (body) =>
      body.includes('"after":"Y"') ? { data: [2], end: null } : { data: [1], end: 'Y' },
    )
    expect(list).toEqual([1, 2])
    expect(asked.map(({ body }) => body)).toEqual([config.body, '{"query":"q","variables":{"first":1,"after":"Y"}}'])
  })
  it('stand in a form, as Kraken takes the offset of ledgers', async () => {
    const config = { pages: 'offset', pageParam: 'ofs', bodyAs: 'form', form: { type: 'all' } }
    const { list, asked } = await items(config, (body) => ({
      data: holdings.slice(Number(new URLSearchParams(body).get('ofs'))).slice(0, 3),
    }))
    expect(list).toEqual(holdings)
    expect(asked.map(({ body }) => body)).toEqual(['type=all&ofs=0', 'type=all&ofs=3', 'type=all&ofs=5'])
  })
  it('are refused where the body has no place for them', async () => {
    await expect(items({ pages: 'number', body: '[1]' }, () => ({}))).rejects.toMatchObject({ code: 'bad_input' })
    const get = httpFetch.config.parse({ url, pages: 'number', pageIn: 'body' })
    expect(httpFetch.check?.({ config: get, inputs: {} })).toMatchObject([{ code: 'bad_pages', path: 'pageIn' }])
  })
})

describe('a source that does not know the query field', () => {
  const same = () => ({ body: { data: holdings, next: 'b' } })
  it.each([{ pages: 'number' }, { pages: 'offset' }, { pages: 'cursor', nextPath: '$.next', pageParam: 'wrong' }])(
    'is refused: %j',
    async (config) => {
      expect(await refusal(config, same)).toBe('page_repeated')
    },
  )
  it('is refused with bare values too, also where reading may stop before the end', async () => {
    const bare = () => ({ body: { data: ['a', 'b'] } })
    expect(await refusal({ pages: 'number', maxPages: 3, morePages: 'stop' }, bare)).toBe('page_repeated')
  })
  it('is refused where it begins again after the last page', async () => {
    const round = (at: URL) => ({ body: { data: holdings.slice(Number(at.searchParams.get('page')) % 2).slice(0, 2) } })
    expect(await refusal({ pages: 'number', maxPages: 3, morePages: 'stop' }, round)).toBe('page_repeated')
  })
  it('is not told by pages of one bare value, which may well come twice', async () => {
    const one = (at: URL) => ({ body: { data: Number(at.searchParams.get('page')) < 3 ? [7] : [] } })
    expect((await paged({ pages: 'number' }, one).ran).outputs.body).toEqual([7, 7])
  })
})

describe('the next page in the reply', () => {
  const cursor = { pages: 'cursor', nextPath: '$.next', pageParam: 'after' }
  const byCursor = (end: object) => (at: URL) => ({
    body: at.searchParams.get('after') === 'b' ? { data: [2], ...end } : { data: [1], next: 'b' },
  })
  it.each([{}, { next: null }, { next: '' }, { next: false }, { next: 0 }])('ends the list with %j', async (end) => {
    expect((await paged(cursor, byCursor(end)).ran).outputs.body).toEqual([1, 2])
  })
  it('is asked for when the first page names none, unless that is said to be the whole list', async () => {
    const wrong = { ...cursor, nextPath: '$.meta.next' }
    expect(await refusal(wrong, byCursor({}))).toBe('next_page_unknown')
    expect((await paged({ ...cursor, noNext: 'whole' }, () => ({ body: { data: [1] } })).ran).outputs.body).toEqual([1])
  })
  it.each(['$', '$.data', '$..v'])('is not what %s leads to', async (nextPath) => {
    expect(await refusal({ ...cursor, nextPath }, () => ({ body: { data: holdings } }))).toBe('next_page_unknown')
  })
  it('may lead back where nothing was: then the list is over', async () => {
    // As Stellar’s Horizon does: its last page is empty and links to itself.
    const answer = (at: URL) => ({ body: { data: at.pathname === '/end' ? [] : [1], next: '/end' } })
    expect((await paged({ pages: 'link', nextPath: '$.next' }, answer).ran).outputs.body).toEqual([1])
  })
})

describe('the Link header', () => {
  // As GitHub’s REST API documents it for a list of 515 pages, and for its last page.
  const first =
    '<https://api.example.com/repositories/1300192/issues?page=2>; rel="prev", <https://api.example.com/repositories/1300192/issues?page=4>; rel="next", <https://api.example.com/repositories/1300192/issues?page=515>; rel="last"'
  const last = '<https://api.example.com/repositories/1300192/issues?page=3>; rel="prev"'
  it('names the next page', async () => {
    const answer = (at: URL) =>
      at.searchParams.get('page') === '4' ? { body: { data: [2] }, link: last } : { body: { data: [1] }, link: first }
    const { ran, searches } = paged({ pages: 'header' }, answer)
    expect((await ran).outputs.body).toEqual([1, 2])
    expect(searches()).toEqual(['?a=1', '?page=4'])
  })
  it('may be relative, without quotes and among other relations', async () => {
    const answer = (at: URL) => ({
      body: { data: [1] },
      link: at.pathname === '/b' ? '</a>;rel=prev' : '</x,y>; title="a"; rel="last", </b>; rel="Next archives"',
    })
    expect((await paged({ pages: 'header' }, answer).ran).outputs.body).toEqual([1, 1])
  })
  it('must be there, unless a list of one page has none', async () => {
    const answer = () => ({ body: { data: [1] } })
    expect(await refusal({ pages: 'header' }, answer)).toBe('next_page_unknown')
    expect((await paged({ pages: 'header', noNext: 'whole' }, answer).ran).outputs.body).toEqual([1])
  })
})

describe('the link to the next page', () => {
  it.each(['https://evil.com/more', '//evil.com/', 'http://api.example.com/', 'https://me:pw@api.example.com/', 'javascript:1'])(
    'never leads to %s',
    async (next) => {
      expect(await refusal({ pages: 'link', nextPath: '$.next' }, () => ({ body: { data: [1], next } }))).toBe('page_elsewhere')
      expect(await refusal({ pages: 'header' }, () => ({ body: { data: [1] }, link: `<${next}>; rel="next"` }))).toBe('page_elsewhere')
    },
  )
})
