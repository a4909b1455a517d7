import { describe, expect, it } from 'vitest'
import { applyFix } from '../../../../app/_editor/edit/apply-fix'
import { compile } from '../../../workflow/compile/compile'
import { pack } from '../../../workflow/graph/custom/custom.fixture'
import { fixSchema } from '../../../workflow/graph/diagnostic'
import { catalogue, graphOf, stress } from '../stress.fixture'

const TAIL = { limits: ['bound', { min: '0.5', max: '20' }], agree: ['median'], feed: ['feed-write'] }
const TO_FEED = 'limits.value>agree.value agree.value>feed.value'
const READ = 'trigger.run>fetch.run fetch.text>read.value'
const fetch = ['http-fetch', { url: 'https://a.example/p', expect: 'text' }]

const feedOf = (read) => graphOf({ fetch, read, ...TAIL }, `${READ} read.value>limits.value ${TO_FEED}`)
/** A feed whose Max age gets its date from a second reader. */
const datedBy = (read, day) =>
  graphOf(
    { fetch, read, day, fresh: ['max-age', { maxAgeMs: 5 * 86_400_000 }], ...TAIL },
    `${READ} fetch.text>day.value read.value>fresh.value day.value>fresh.time fresh.value>limits.value ${TO_FEED}`,
  )
const stressWith = (graph, body) => stress(graph, { 'a.example/p': body })
const corruptionsOf = ({ reached }) => [...new Set(reached.map(({ corruption }) => corruption))]

/** Expects that a corruption reaches the chain, and that its guard, as the editor applies it, stops all old data. */
async function expectAgeGuard(graph, body, corruption) {
  const { reached } = await stressWith(graph, body)
  const guard = reached.find((finding) => finding.corruption === corruption)?.guard
  expect(guard?.kind).toBe('max-age')
  const after = await stressWith(applyFix(graph, fixSchema.parse(guard.fix), catalogue).graph, body)
  expect(after).toMatchObject({ verdict: expect.stringMatching(/safe|reached/), incomplete: false })
  expect(corruptionsOf(after).filter((name) => /old|stopped/.test(name))).toEqual([])
  return { settings: guard.fix.extraWire.settings, after }
}

const cube = (day, rates) =>
  `<Cube time="${day}">${Object.entries(rates)
    .map(([name, rate]) => `<Cube currency="${name}" rate="${rate}"/>`)
    .join('')}</Cube>`
const envelope = (...days) => `<Envelope><Cube>${days.join('')}</Cube></Envelope>`
const RATES = { USD: 1.1712, CHF: 0.93 }
const USD = "Cube[@currency='USD']/@rate"

describe('old data', () => {
  it.each([
    ['11/20/2026', '11/19/2026', 'mdy'],
    ['20.11.2026', '19.11.2026', 'dmy'],
    ['11/12/2026', '11/11/2026', 'mdy'],
    ['20-Nov-26', '19-Nov-26'],
    ['"20 novembre 2026"', '"19 novembre 2026"'],
    ['2026-10', '2026-09'],
    ['2026-Q2', '2026-Q1'],
    ['2026-09-01', '2026-08-01'],
  ])('is found and guarded in a table dated %s', async (newest, older, dateOrder) => {
    const body = `Date,"2 Yr","10 Yr"\n${newest},4.73,4.98\n${older},4.58,4.88\n`
    const { settings } = await expectAgeGuard(feedOf(['csv', { column: '10 Yr', take: 'first' }]), body, 'weeks old')
    expect(settings).toEqual({ timeColumn: 'Date', dateOrder })
  })

  it.each([
    [USD, envelope(cube('2026-11-20', RATES))],
    ['Valute/Value', '<ValCurs Date="20.11.2026"><Valute><Value>1,17</Value></Valute></ValCurs>'],
    ['obs/level', '<r><obs><level>4.2</level><day>2026-11-21</day></obs></r>'],
  ])('is found and guarded in XML at %s', async (path, body) => {
    const { after } = await expectAgeGuard(feedOf(['xml', { path }]), body, 'weeks old')
    expect(after.verdict).toBe('safe')
  })

  it.each([
    ['Day         Level\n20.11.2026    4.2\n19.11.2026    4.1\n'],
    ['#YY  MM DD hh mm Level\n#yr  mo dy hr mn     m\n2026 11 22 14 00   4.2\n2026 11 22 13 00   4.1\n'],
  ])('is found and guarded in the aligned table %j', async (body) => {
    await expectAgeGuard(feedOf(['csv', { column: 'Level', take: 'first' }]), body, 'weeks old')
  })

  it.each([
    ['Exported,Date,Rate\n2026-11-22T10:00Z,2026-11-19,4.1\n2026-11-22T10:00Z,2026-11-20,4.2\n', 'Date'],
    ['created_at,Rate\n2026-11-19T10:00Z,4.1\n2026-11-20T10:00Z,4.2\n', 'created_at'],
  ])('is guarded by the row’s own date in %j', async (body, timeColumn) => {
    const { settings } = await expectAgeGuard(feedOf(['csv', { column: 'Rate', take: 'last' }]), body, 'weeks old')
    expect(settings).toEqual({ timeColumn })
  })

  it('gets no guard from the document’s time if the series has stopped already', async () => {
    const body = '<r><Prepared>2026-11-22T10:00:00Z</Prepared><Obs day="2026-07-19" v="1.1"/><Obs day="2026-07-20" v="1.2"/></r>'
    const { reached, summary, notes } = await stressWith(feedOf(['xml', { path: 'Obs/@v', take: 'last' }]), body)
    expect(reached.filter(({ guard }) => guard?.kind === 'max-age')).toEqual([])
    expect(summary).toContain('Not tested: old data')
    expect(notes).toEqual([expect.stringContaining('may have stopped: “2026-07-20”')])
  })

  it('is found if only the title has a date', async () => {
    const body = 'Rates of November 20, 2026\nCode,Rate\nUSD,4.2\nGBP,5.1\n'
    const graph = feedOf(['csv', { column: 'Rate', where: { Code: 'USD' } }])
    expect(corruptionsOf(await stressWith(graph, body))).toContain('weeks old')
  })

  it.each([
    ['Date,Rate\n46345,4.2\n46346,4.2\n', 'the date cannot be read: “46346”'],
    ['Candidate,Rate\nSmith 2026,4.2\n', 'no recent timestamp'],
  ])('is reported as untested in %j', async (body, note) => {
    const { notes } = await stressWith(feedOf(['csv', { column: 'Rate', take: 'last' }]), body)
    expect(notes).toEqual([expect.stringContaining(note)])
  })

  it.each([[[]], [['fresh']]])('is stopped by the compiler’s fix for a date of another row, with %j in a custom brick', async (ids) => {
    const plain = datedBy(['csv', { column: 'USD', take: 'first', empty: 'skip' }], ['csv', { column: 'Date', take: 'first', as: 'text' }])
    const graph = ids.length > 0 ? pack(plain, ids).graph : plain
    const { fix } = compile(graph, catalogue).diagnostics.find(({ code }) => code === 'time_of_other_row')
    const fixed = applyFix(graph, fixSchema.parse(fix), catalogue).graph
    const body = 'Date,USD,CHF\n2026-11-20,1.2,0.9\n2026-11-19,1.1,0.8\n'
    expect(corruptionsOf(await stressWith(graph, body))).toContain('stopped series')
    expect(corruptionsOf(await stressWith(fixed, body))).not.toContain('stopped series')
  })

  it('is stopped by a second reader if the document has only one date', async () => {
    const graph = datedBy(['xml', { path: USD }], ['xml', { path: 'Cube/@time', as: 'text' }])
    expect(await stressWith(graph, envelope(cube('2026-11-20', RATES)))).toMatchObject({ verdict: 'safe', incomplete: false })
  })
})

describe('a stopped series', () => {
  const dates = (take) => ['csv', { column: 'date', as: 'text', take }]

  it.each([
    [
      'XML',
      ['xml', { path: USD, take: 'first' }],
      ['xml', { path: 'Cube/@time', take: 'first', as: 'text' }],
      envelope(cube('2026-11-20', RATES), cube('2026-11-19', RATES)),
    ],
    [
      'a column with skipped gaps',
      ['csv', { column: 'USD', take: 'last', empty: 'skip' }],
      dates('last'),
      'date,USD,CHF\r\n2026-11-19,1.16,0.92\r\n2026-11-20,1.17,0.93',
    ],
    [
      'filtered rows',
      ['csv', { column: 'rate', where: { code: 'USD' }, take: 'first' }],
      dates('first'),
      'code,date,rate\nUSD,2026-11-20,1.17\nCHF,2026-11-20,0.93\nUSD,2026-11-19,1.16\nCHF,2026-11-19,0.92\n',
    ],
  ])('passes a Max age on the newest date in %s, until it checks the row’s own', async (_, read, day, body) => {
    const graph = datedBy(read, day)
    expect(corruptionsOf(await stressWith(graph, body))).not.toContain('weeks old')
    await expectAgeGuard(graph, body, 'stopped series')
  })

  it('is guarded by the time of its observations, not by that of the document', async () => {
    const body = '<M><Prepared>2026-11-22T10:00:00Z</Prepared><S><O T="2026-11-19" V="1.1"/><O T="2026-11-20" V="1.2"/></S></M>'
    const { settings } = await expectAgeGuard(feedOf(['xml', { path: 'O/@V', take: 'last' }]), body, 'stopped series')
    expect(settings).toEqual({ timePath: '@T' })
  })

  it('that has stopped already gets a guard which says that it refuses the current value', async () => {
    const graph = datedBy(['xml', { path: USD, take: 'first' }], ['xml', { path: 'Cube/@time', take: 'first', as: 'text' }])
    const { reached } = await stressWith(graph, envelope(cube('2026-11-20', { CHF: 0.93 }), cube('2026-09-01', RATES)))
    const title = expect.stringContaining('refuses the current value, which is dated 2026-09-01')
    expect(reached[0]).toMatchObject({ corruption: 'stopped series', guard: { fix: { title } } })
  })

  it('is refused by a column that does not skip gaps', async () => {
    const graph = datedBy(['csv', { column: 'USD', take: 'first' }], dates('first'))
    expect(corruptionsOf(await stressWith(graph, 'date,USD\n2026-11-20,1.17\n2026-11-19,1.16\n'))).not.toContain('stopped series')
  })
})

describe('the verdict', () => {
  const graph = feedOf(['csv', { column: 'rate' }])

  it('is inconclusive if a date cannot be read', async () => {
    const { verdict, summary } = await stressWith(graph, 'week,rate\n47e semaine 2026,1.17\n')
    expect([verdict, summary]).toEqual(['inconclusive', expect.stringContaining('“47e semaine 2026” from a.example')])
  })

  it('says that old data was not tested if there is no date', async () => {
    // The workflow’s range refuses the crash.
    const summary = expect.stringMatching(/but the test is incomplete\. Not tested: old data\. Of 3 true events, 1 is missed\.$/)
    expect(await stressWith(graph, 'code,rate\nUSD,1.17\n')).toMatchObject({ verdict: 'safe', incomplete: true, summary })
  })
})

it('finds the pages of an offset list that the workflow would miss', async () => {
  const paged = { url: 'https://a.example/p', pages: 'offset', pageParam: 'offset', itemsPath: '$.items' }
  const graph = graphOf(
    {
      fetch: ['http-fetch', paged],
      select: ['json-select', { path: '$[*].n', as: 'decimal', take: 'all' }],
      sum: ['list', { operation: 'sum' }],
      ...TAIL,
    },
    `trigger.run>fetch.run fetch.body>select.json select.value>sum.value sum.value>limits.value ${TO_FEED}`,
  )
  const page = (...numbers) => ({ items: numbers.map((n) => ({ id: `item-${n}`, n })) })
  const result = await stress(graph, {
    'a.example/p?offset=0': page(1, 2),
    'a.example/p?offset=2': page(3),
    'a.example/p?offset=3': page(),
  })
  const findings = result.reached.map(({ corruption, value, guard }) => `${corruption}: ${value}, ${guard?.kind}`)
  expect(findings).toEqual(expect.arrayContaining(['item dropped: 5, second-source', 'page skipped: 3, second-source']))
  expect(corruptionsOf(result)).not.toContain('item on two pages')
})
