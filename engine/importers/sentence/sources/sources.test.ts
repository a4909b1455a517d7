import { describe, expect, it } from 'vitest'
import { dryCommittee } from '../../../analysis/dry-run/dry-committee'
import { dryRun } from '../../../analysis/dry-run/dry-run'
import { NOW_MS, stress } from '../../../analysis/stress/stress.fixture'
import { type ConfirmedSource, proposeSource, type SourceChoices, sourcesIn } from '../../../workflow/source'
import { asProposed } from '../../../workflow/source/propose-guards'
import { type Answers, type Draft, draftSchema } from '../../draft'
import { confirmedSourceSchema, type SourceResponse } from '../../draft-sources'
import { draftSentence } from '..'
import { catalogue, draft } from '../sentence.fixture'

const [A, B, C] = ['https://a.example.com/p', 'https://b.example.com/p', 'https://c.example.com/p']
const TICKER = JSON.stringify({ price: '3000.5', time: new Date(NOW_MS - 2000).toISOString() })
const RESERVES = 'Wallet,Balance\nHot,10\nCold,5\nTotal,15\n'
const match = (status: string, score: number | null) => JSON.stringify({ match: { status, score } })

type Bodies = Record<string, string | SourceResponse>

function draftWith(text: string, bodies: Bodies, answers: Answers = {}, confirmed: Record<string, ConfirmedSource> = {}): Draft {
  const responses = new Map(Object.entries(bodies).map(([url, body]) => [url, typeof body === 'string' ? { body } : body]))
  const known = { responses, confirmed: new Map(Object.entries(confirmed)), nowMs: NOW_MS }
  return draftSchema.parse(draftSentence(text, { catalogue, answers, known }))
}

function confirm(url: string, body: string, choices: SourceChoices): Record<string, ConfirmedSource> {
  const { response, confirmed, guards } = proposeSource(body, choices, { nowMs: NOW_MS })
  if (!response || !confirmed) throw new Error('Nothing was proposed.')
  // The dialog sends an untouched range as a proposed one, through the API’s schema.
  const source = { request: { url, timeoutMs: 9000 }, format: response.format, confirmed, guards: asProposed(guards) }
  return { [url]: confirmedSourceSchema.parse(source) }
}

/** Returns what a dry run writes, `skipped` or `failed`. A URL without a body answers 401. */
async function outcomeOf({ graph, questions }: Draft, bodies: Record<string, string>) {
  if (!graph) throw new Error(`No graph, but: ${questions[0]?.text}`)
  const request = async ({ url }: { url: string }) => ({
    status: url in bodies ? 200 : 401,
    headers: {},
    body: bodies[url] ?? '',
    receivedAtMs: NOW_MS,
  })
  const committee = { members: dryCommittee('test', 1), rosterSize: 100, seed: 'test' }
  const clock = { nowMs: () => NOW_MS }
  const { ok, agreed, report } = await dryRun({ graph, catalogue, ...committee, httpOf: () => ({ request }), clock, tick: () => 0 })
  return !ok ? 'failed' : report?.slots.length ? (agreed.median ?? Object.values(agreed)[0])?.value : 'skipped'
}

const settingsOf = ({ graph }: Draft, brick: string) => graph?.nodes.filter((node) => node.brick === brick).map(({ config }) => config)
const entriesOf = (drafted: Draft) => settingsOf(drafted, 'sources')?.flatMap(sourcesIn) ?? []
const bricksOf = ({ graph }: Draft) => graph?.nodes.map(({ brick }) => brick).join(' ')
const labelOf = ({ chips }: Draft, id: string) => chips.find((chip) => chip.id === id)?.label

describe('several URLs', () => {
  it('become one median, which survives one source but not two', async () => {
    const drafted = draft(`Median of $.price from ${A}, ${B} and ${C} every minute, write it on chain`)
    expect(drafted).toMatchObject({ questions: [], notConverted: [] })
    const [a, b, c] = [{ [A]: '{"price":100}' }, { [B]: '{"price":101}' }, { [C]: '{"price":900}' }]
    expect(await outcomeOf(drafted, { ...a, ...b, ...c })).toBe('100.5')
    expect(await outcomeOf(drafted, { ...a, ...c })).toBe('failed')
    expect(await outcomeOf(drafted, { ...a, ...b })).toBe('100.5')
    expect(await outcomeOf(drafted, c)).toBe('failed')
  })

  it.each([
    `Schreibe jede Minute den Median von $.p aus ${A}, ${B} und ${C}`,
    `Écris la médiane de $.p de ${A}, ${B} et ${C} chaque minute`,
    `Escribe la mediana de $.p de ${A}, ${B} y ${C} cada minuto`,
    `Scrivi la mediana di $.p da ${A}, ${B} e ${C} ogni minuto`,
    `Schrijf de mediaan van $.p van ${A}, ${B} en ${C} elke minuut`,
    `Escreva a mediana de $.p de ${A}, ${B} e ${C} a cada minuto`,
    `write the median of $.p from these 3 sources every minute: ${A} ${B} ${C}`,
  ])('reads “%s”', (text) => {
    const { graph, questions } = draft(text)
    expect([questions, graph]).toEqual([[], draft(`write $.p from ${A}, ${B} and ${C} every minute`).graph])
  })

  it.each([
    [`$.a from ${A}, $.b from ${B} and $.c from ${C}`, {}, '$.a $.b $.c'],
    [`${A} at $.a, ${B} at $.b and ${C} at $.c`, {}, '$.a $.b $.c'],
    [`$.a from ${A} and ${B}, and $.c from ${C}`, {}, '$.a $.a $.c'],
    [`${A}, ${B} and ${C} at $.a`, {}, '$.a $.a $.a'],
    [`the median from ${A}, ${B} and ${C}`, { path: '$.a', 'path-3': '$.c' }, '$.a $.a $.c'],
  ])('gives each source its path in “%s”', (phrase, answers, paths) => {
    const readers = entriesOf(draft(`write ${phrase} hourly`, { across: 'median', ...answers }))
    expect(readers.map((entry) => entry?.confirmed.value.path).join(' ')).toBe(paths)
  })

  it.each(['at least 3 must answer', 'at least 3 sources', 'at least 3 of 3'])('reads “%s” as the minimum count', (phrase) => {
    expect(settingsOf(draft(`write $.p from ${A}, ${B} and ${C} hourly, ${phrase}`), 'sources')).toMatchObject([
      { name: 'p', minSources: 3 },
    ])
  })

  it.each([
    `the sum of $.p from ${A} and ${B}`,
    `the sum of $.p[*] from ${A} and ${B}`,
    `the sum of Balance in ${A} and ${B}`,
    `the average price from ${A} and ${B}`,
    `the highest $.p from ${A} and ${B}`,
    `$.p from ${A}, fall back to ${B}`,
    `$.p from ${A} or ${B} if it fails`,
    `$.p from ${A} and ${B} as a backup`,
    `the median of $.p from ${A} and ${B}, or else ${C}`,
    `$.p from ${A} minus $.p from ${B}`,
    `$.p from ${A} and post ${B}`,
    `$.price from ${A} and $.volume from ${B} and ${C}`,
    `$.a from ${A} and $.b from ${B}`,
  ])('asks before it takes “%s” for a median', (phrase) => {
    expect(draft(`write ${phrase} hourly`)).toMatchObject({ graph: null, questions: [{ id: 'across' }] })
  })

  it('asks for the path of a source that stands between two others with their own', () => {
    expect(draft(`write the median of ${A} $.a, ${B} and ${C} $.c hourly`)).toMatchObject({ graph: null, questions: [{ id: 'path-2' }] })
  })

  it.each<Answers>([{ path: '$.a[*].p', aggregate: 'sum' }, { path: '$..p' }])('are compared by a formula for %j', async (answers) => {
    const drafted = draft(`write the median from ${A} and ${B} hourly`, { across: 'median', ...answers })
    expect(await outcomeOf(drafted, { [A]: '{"a":[{"p":100}]}', [B]: '{"a":[{"p":102}]}' })).toBe('101')
    expect(await outcomeOf(drafted, { [A]: '{"a":[{"p":100}]}', [B]: '{"a":[{"p":200}]}' })).toBe('failed')
  })

  it('keeps a destination apart from the sources', () => {
    const drafted = draft(`send the median of $.p from ${A} and ${B} to ${C} hourly`)
    expect([entriesOf(drafted).map((entry) => entry?.request), settingsOf(drafted, 'notify')]).toMatchObject([
      [{ url: A }, { url: B }],
      [{ url: C }],
    ])
  })

  it('refuses more sources than a median takes', () => {
    const urls = Array.from({ length: 9 }, (_, at) => `https://s${at}.example.com/p`)
    const { graph, questions } = draft(`write $.p from ${urls.join(', ')} hourly`, { across: 'median' })
    expect([graph, questions[0]?.text]).toEqual([null, expect.stringContaining('9 sources, but a median takes at most 8')])
  })
})

describe('a value that waits for a state', () => {
  const SENTENCE = `When the match is finished, write the score once from ${A}`

  it('asks for the field and its text, and writes only then', async () => {
    const bodies = { [A]: match('IN_PLAY', 1) }
    expect(draftWith(SENTENCE, bodies).questions).toMatchObject([
      { id: 'when', text: expect.stringContaining('$.match.status is “IN_PLAY”') },
    ])
    const drafted = draftWith(SENTENCE, bodies, { when: 'match.status=FINISHED' })
    expect([bricksOf(drafted), drafted.questions]).toEqual([
      'interval http-fetch json-select bound identical when-present once feed-write',
      [],
    ])
    expect(await outcomeOf(drafted, { [A]: match('SCHEDULED', null) })).toBe('skipped')
    expect(await outcomeOf(drafted, { [A]: match('FINISHED', 3) })).toBe('3')
  })

  it.each([
    ['write $.n from URL only when status is FINISHED', 'FINISHED', true],
    ['when $.status at URL is FINISHED, write $.n', 'FINISHED', true],
    ['write $.n from URL once when $.status = "Full time"', 'Full time', true],
    ['write $.n from URL every minute if status is OPEN', 'OPEN', false],
    ['Schreibe $.n von URL einmal, wenn status FT ist', 'FT', true],
    ['Escribe $.n de URL una vez cuando status es FT', 'FT', true],
  ])('reads “%s” without a response', async (text, status, isOnce) => {
    const drafted = draft(text.replace('URL', A))
    expect([drafted.questions, bricksOf(drafted)?.includes('once')]).toEqual([[], isOnce])
    expect(await outcomeOf(drafted, { [A]: '{"status":"other","n":1}' })).toBe('skipped')
    expect(await outcomeOf(drafted, { [A]: JSON.stringify({ status, n: 2 }) })).toBe('2')
  })

  it.each([
    'the match is over',
    'the match ends',
    'the match is FINISHED',
    'status is finished',
    'status is FT or AET',
    'status is MATCH ENDED',
  ])('does not guess the field or the text of “when %s”', (clause) =>
    expect(draft(`when ${clause}, write $.n from ${A}`)).toMatchObject({ graph: null, questions: [{ id: 'when' }] }),
  )

  it('finds a field that the sentence only names', () => {
    const drafted = draftWith(`write the score from ${A} when status is FINISHED`, { [A]: match('IN_PLAY', 1) })
    expect(labelOf(drafted, 'when')).toBe('only when $.match.status is “FINISHED”')
  })

  it.each([`write $.n from ${A} once an hour`, `slack once $.n from ${A} is over 5`])('keeps the other meanings in “%s”', (text) => {
    expect(bricksOf(draft(text))).toMatch(/^interval http-fetch json-select median (?:hysteresis notify|feed-write)$/)
  })

  it('asks for the threshold of a comparison without a number', () => {
    expect(draft(`slack when $.n at ${A} is over the limit`).questions).toMatchObject([{ id: 'threshold' }])
  })

  it.each([
    'Do not write $.score from URL when status is SUSPENDED',
    'Never write $.score from URL when status is SUSPENDED',
    'Publish $.price from URL every hour, but never write when status is HALTED',
    'Write $.price from URL every hour, do not update when halted is true',
    'Write $.price from URL hourly unless status is HALTED',
    'Write $.price from URL hourly except when status is HALTED',
    'Write $.price from URL hourly when status is not HALTED',
    'Niemals $.n von URL schreiben, wenn status HALTED ist',
    'No escribas $.n de URL cuando status es HALTED',
    'Ne pas écrire $.n de URL si status est HALTED',
    'Non scrivere $.n da URL se status è HALTED',
    'Schrijf $.n van URL elk uur tenzij status HALTED is',
    'Não escreva $.n de URL se status for HALTED',
  ])('does not draft the opposite of “%s”', (text) => {
    const questions = [{ text: expect.stringContaining('may do the opposite') }]
    expect(draft(text.replace('URL', A))).toMatchObject({ graph: null, questions })
  })

  it.each([
    'Suspend writing $.n from URL when status is HALTED',
    'Write $.n from URL hourly until status is FINISHED',
    'Write $.n from URL hourly when status != HALTED',
  ])('asks about “%s”', (text) => {
    expect(draft(text.replace('URL', A)).questions).not.toEqual([])
  })

  it.each([
    ['Every hour read $.price from URL and write it on chain at once', false, []],
    ['Write $.n from URL once at 9:00 every day', false, ['once']],
    ['Write $.n from URL once on weekdays', false, ['once']],
    ['Every day, write $.n from URL once', false, ['once']],
    ['Every day, write $.n from URL only once', false, ['once']],
    ['Schreibe $.n von URL jeden Tag einmal', false, ['once']],
    ['Every day, write $.n from URL once when status is OPEN', true, ['once']],
    ['Every minute, write $.n from URL once when status is FINISHED', true, []],
    ['Write $.n from URL only once', true, []],
    ['Schreibe $.n von URL nur einmal', true, []],
  ])('does not end “%s” for good on a guess', (text, isOnce, asked) => {
    const drafted = draft(text.replace('URL', A))
    expect([drafted.questions.map(({ id }) => id), bricksOf(drafted)?.includes('once')]).toEqual([asked, isOnce])
  })

  it('agrees on a live value by Median, and keeps its age guard', async () => {
    const text = `Write $.price from ${A} once an hour when status is OPEN`
    const market = (status: string, price: string | null) => ({ [A]: JSON.stringify({ ...JSON.parse(TICKER), price, status }) })
    const drafted = draftWith(text, market('CLOSED', '3000.5'))
    expect(bricksOf(drafted)).toBe('interval sources median jump-limit feed-write')
    expect(entriesOf(drafted)[0]?.guards.maxAgeMs).toBeDefined()
    expect(bricksOf(draft(text))).toBe('interval sources median feed-write')
    expect(await outcomeOf(drafted, market('CLOSED', null))).toBe('skipped')
    expect(await outcomeOf(drafted, market('OPEN', '3001'))).toBe('3001')
  })

  it('never drops the condition unasked', () => {
    expect(draft(`write $.n from ${A} and ${B} when status is FINISHED`).graph).toBeNull()
    const { graph, questions } = draftWith(SENTENCE, {}, {}, confirm(A, match('FINISHED', 3), {}))
    expect([graph, questions[0]?.problem]).toEqual([null, expect.stringContaining('“When the match is finished”')])
  })
})

describe('a source with a response', () => {
  const FEED = `write $.price from ${A} every minute`

  it('lets no corrupted response through, unlike an unconfirmed one, which says so', async () => {
    const [unconfirmed, guarded] = [draft(FEED), draftWith(FEED, { [A]: TICKER })]
    const reached = async ({ graph }: Draft) => graph && (await stress(graph, { 'a.example.com/p': TICKER }))
    expect(await reached(guarded)).toMatchObject({ verdict: 'safe', reached: [] })
    expect(await reached(unconfirmed)).toMatchObject({ verdict: 'reached' })
    expect(unconfirmed.graph?.meta.notes?.[0]?.text).toContain('unconfirmed, with no age or range guard')
    expect(guarded.chips.filter(({ about }) => about === 'guard')).toMatchObject([
      { label: 'at most 1\u00a0h old', by: 'assumed' },
      { label: 'plausible from 600 to 16000', by: 'assumed' },
    ])
  })

  it('takes other guards as answers', () => {
    const drafted = draftWith(FEED, { [A]: TICKER }, { maxAge: 'off', range: '1 to 2' })
    expect(entriesOf(drafted)[0]?.guards).toEqual({ range: { min: '1', max: '2' } })
  })

  it('does not refuse the values that the workflow watches for', async () => {
    expect(entriesOf(draftWith(`slack when $.price from ${A} is below 10`, { [A]: TICKER }))[0]?.guards).not.toHaveProperty('range')
    const write = draftWith(`write $.price from ${A} when it is above 90000`, { [A]: TICKER })
    expect(await outcomeOf(write, { [A]: TICKER.replace('3000.5', '95000') })).toBe('95000')
  })

  it('sums a column of a CSV file without its total row, and says that it has no time', async () => {
    const drafted = draftWith(`write the sum of Balance in ${A} hourly`, { [A]: RESERVES })
    expect([drafted.questions, drafted.notConverted, labelOf(drafted, 'maxAge')]).toEqual([[], [], 'no time, so no age guard'])
    expect(await outcomeOf(drafted, { [A]: RESERVES })).toBe('15')
  })

  it.each([
    ['add up rain_mm', '{"days":[{"day":"a","rain_mm":1},{"day":"b","rain_mm":2}]}', '3'],
    ['the sum of $.all', '{"all":[1,2,6]}', '9'],
    ['the total $.supply', '{"supply":7}', '7'],
  ])('reads “%s” from %s', async (phrase, body, value) => {
    expect(await outcomeOf(draftWith(`${phrase} from ${A} hourly`, { [A]: body }, { destination: 'feed' }), { [A]: body })).toBe(value)
  })

  it('asks unless exactly one field has the sentence’s word, and offers the real paths', () => {
    const { graph, questions } = draftWith(`write the price from ${A} hourly`, { [A]: '{"id":1,"last_price":4}' })
    expect([graph, questions[0]?.choices.map(({ value }) => value)]).toEqual([null, ['$.last_price', '$.id']])
  })

  it('asks what the response leaves open', () => {
    const bodies = { [A]: '{"price":5,"date":"10/11/2026"}' }
    expect(draftWith(FEED, bodies)).toMatchObject({ graph: null, questions: [{ id: 'dateOrder' }] })
    expect(entriesOf(draftWith(FEED, bodies, { dateOrder: 'dmy' }))).toMatchObject([{ confirmed: { time: { dateOrder: 'dmy' } } }])
  })

  it('reports a failed request, and suggests no paths', () => {
    const failed = { [A]: TICKER, [B]: { problem: 'It answered 401.' } }
    const problem = 'It answered 401.'
    expect(draftWith(`write the price from ${A} and ${B} hourly`, failed).questions).toMatchObject([{ id: 'path-2', problem, choices: [] }])
    expect(draftWith(`write $.price from ${A} and ${B} hourly`, failed)).toMatchObject({
      questions: [{ id: 'source-2', problem, choices: [] }],
      sources: [{ state: 'proposed' }, { state: 'unconfirmed' }],
    })
  })
})

describe('a confirmed source', () => {
  const SUM = `write the sum of Balance in ${A} hourly`

  it('starts from the sentence, and is drawn as it was confirmed', async () => {
    const [listed] = draft(SUM).sources ?? []
    expect(listed).toMatchObject({ url: A, state: 'unconfirmed', choices: { words: ['Balance'], take: 'all' }, combine: 'sum' })
    const drafted = draftWith(SUM, {}, {}, confirm(A, RESERVES, listed?.choices ?? {}))
    expect(drafted).toMatchObject({ questions: [], notConverted: [], sources: [{ state: 'confirmed', reader: 'sources' }] })
    expect(entriesOf(drafted)).toMatchObject([{ request: { timeoutMs: 9000 } }])
    expect(await outcomeOf(drafted, { [A]: RESERVES })).toBe('15')
  })

  it('cannot join a median in another unit, and is asked about if its value is far off', () => {
    const text = `write $.price from ${A} and ${B} hourly`
    const { graph, questions } = draftWith(text, {}, {}, { ...confirm(A, TICKER, { unit: 'USD' }), ...confirm(B, TICKER, { unit: 'EUR' }) })
    expect([graph, questions]).toMatchObject([null, [{ id: 'path-2', problem: expect.stringMatching(/EUR.*USD/) }]])
    expect(draftWith(text, { [A]: TICKER, [B]: '{"price":3300}' }).questions).toMatchObject([{ id: 'spread' }])
  })

  it('is offered an absolute spread near zero, which only an answer sets', () => {
    const draft = (answers = {}) =>
      draftWith(`write $.rate from ${A} and ${B} hourly`, { [A]: '{"rate":0.00002}', [B]: '{"rate":-0.00001}' }, answers)
    const spreadOf = (answers = {}) => draft(answers).graph?.nodes.find(({ brick }) => brick === 'sources')?.config.maxSpreadAbs
    expect(draft().questions).toMatchObject([{ id: 'spread', choices: [{ value: 'absolute' }, { value: 'keep' }] }])
    expect([spreadOf(), spreadOf({ spread: 'keep' }), spreadOf({ spread: 'absolute' })]).toEqual([undefined, undefined, '0.00006'])
  })

  it('must be a number', () => {
    const confirmed = confirm(A, RESERVES, { value: '$[0].Wallet', as: 'text' })
    expect(draftWith(SUM, {}, {}, confirmed)).toMatchObject({
      graph: null,
      questions: [{ problem: expect.stringContaining('Choose a number') }],
    })
  })
})

it.each([
  ['price', 'at least 3 of 6 must answer'],
  ['visitors', 'at least 4 of 6 must answer'],
])('shows the unset minimum of six sources of “%s”', (field, label) => {
  const urls = [...'abcdef'].map((name) => `https://api.${name}.com/p`)
  const bodies = Object.fromEntries(urls.map((url) => [url, JSON.stringify({ [field]: '3000.5' })]))
  const drafted = draftWith(`write $.${field} from ${urls.join(', ')} hourly`, bodies, { across: 'median' })
  expect(drafted.chips.find(({ id }) => id === 'minSources')).toMatchObject({ label, by: 'assumed' })
  expect(drafted.graph?.nodes.find(({ brick }) => brick === 'sources')?.config).not.toHaveProperty('minSources')
})
