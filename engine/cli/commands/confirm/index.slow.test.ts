import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import os from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest'
import { bricks, workflow } from '../../../sdk'
import { EXIT } from '../../command'
import { main } from '../../main'

const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-confirm-'))
const bodies = new Map<string, string>()
const server = createServer(({ url = '', headers }, response) => {
  const status = url === '/keyed' && headers['x-api-key'] !== 'open-sesame' ? 401 : bodies.has(url) ? 200 : 404
  response.writeHead(status).end(status === 200 ? bodies.get(url) : 'No.')
})
let origin = ''

beforeAll(async () => {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const address = server.address()
  origin = `http://127.0.0.1:${typeof address === 'object' && address?.port}`
})
beforeEach(() => void vi.stubEnv('PHAT_ALLOW_HOSTS', new URL(origin).host))
afterAll(() => {
  server.close()
  rmSync(folder, { recursive: true })
})

function serve(name: string, body: string): string {
  bodies.set(`/${name}`, body)
  return `${origin}/${name}`
}

function save(name: string, text: string): string {
  writeFileSync(path.join(folder, name), text)
  return path.join(folder, name)
}

async function phat(...args: string[]) {
  const lines: string[] = []
  for (const method of ['log', 'error'] as const) vi.spyOn(console, method).mockImplementation((line) => void lines.push(line))
  return { code: await main(args), output: lines.join('\n') }
}

const agreed = async (file: string) => Object.values(JSON.parse((await phat('dry-run', file, '--committee', '1', '--json')).output).agreed)

/** Saves a feed whose CSV reader has the first version. */
function oldFeed(name: string, body: string, settings: Parameters<typeof bricks.csv.v1>[0]): string {
  const flow = workflow(name)
  const { run } = flow.add('trigger', bricks.manual.v1())
  const { text } = flow.add('fetch', bricks.httpFetch.v3({ url: serve(name, body), expect: 'text' }, { run }))
  const read = flow.add('read', bricks.csv.v1(settings, { value: text }))
  const { value } = settings.take === 'all' ? flow.add('sum', bricks.list.v2({ operation: 'sum' }, { value: read.value })) : read
  flow.add('feed', bricks.feedWrite.v1({}, { value: flow.add('agree', bricks.median.v1({}, { value })).value }))
  return save(`${name}.json`, JSON.stringify(flow))
}

test('three differently shaped sources, one with a key, become a guarded median that survives the loss of one', async () => {
  vi.stubEnv('PHAT_SECRET_KEY', 'open-sesame')
  const now = new Date().toISOString()
  const out = path.join(folder, 'median.json')
  const { code, output } = await phat(
    'confirm',
    ...[
      serve('keyed', `{"data": {"last": 101, "volume": 7, "updated": "${now}"}}`),
      '--header',
      'x-api-key: {secret:KEY}',
      '--value',
      'data.last',
    ],
    ...[serve('table', 'Coin;Price\nBTC;9000,5\nETH;102,5\n'), '--value', 'Price', '--where', 'Coin=ETH', '--range', '50..200'],
    ...[serve('xml', '<quote><price>104</price></quote>'), '--out', out],
  )
  expect(code, output).toBe(EXIT.ok)
  expect(output).toMatch(/\$\.data\.last +101 +← value\n.*\n +\$\.data\.updated .* ← time/)
  expect(output).toMatch(/A value older than 1\sh is refused/)
  expect(output).toContain('A value outside 50..200 is refused')
  expect(output + readFileSync(out, 'utf8')).not.toContain('open-sesame')
  expect(await agreed(out)).toEqual([{ value: '102.5' }])
  bodies.delete('/xml')
  expect(await agreed(out)).toEqual([{ value: '101.75' }])
})

test('a failed request shows its status, and a host that is not allowed is refused', async () => {
  expect(await phat('confirm', `${origin}/gone`)).toEqual({ code: EXIT.refused, output: expect.stringContaining('404') })
  vi.stubEnv('PHAT_ALLOW_HOSTS', '')
  expect(await phat('confirm', serve('private', '{"price": 1}'))).toEqual({
    code: EXIT.refused,
    output: expect.stringContaining('PHAT_ALLOW_HOSTS'),
  })
})

test('nothing is written until every question is answered with the arguments that it offers', async () => {
  const out = path.join(folder, 'asked.json')
  const args = ['confirm', serve('asked', 'Date;Gold;Silver\n03/04/2026;1,234;2\n'), '--no-max-age', '--out', out, '--json']
  const asked: string[] = []
  for (let result = await phat(...args); result.code !== EXIT.ok && asked.length < 5; result = await phat(...args)) {
    const [{ questions, settings }] = JSON.parse(result.output).sources
    expect([result.code, existsSync(out), settings]).toEqual([EXIT.different, false, undefined])
    asked.push(questions[0].choice)
    args.push(...questions[0].options[0].arguments)
  }
  expect(asked).toEqual(['value', 'decimalMark', 'dateOrder'])
  expect(await agreed(out)).toEqual([{ value: '1234' }])
})

test('a filter that matches only in another case is refused by name', async () => {
  const file = oldFeed('pence', 'Code,Currency,Price\nABCD,GBp,4082.00\n', { column: 'Price', where: { Code: 'ABCD', Currency: 'GBP' } })
  const before = readFileSync(file, 'utf8')
  expect(await phat('confirm', file, '--write')).toEqual({ code: EXIT.refused, output: expect.stringContaining('“ABCD / GBp”') })
  expect(readFileSync(file, 'utf8')).toBe(before)
})

test('a row that may be a total is asked about', async () => {
  const file = oldFeed('assets', 'Item,Value\nCash,100.4\nBills,200.4\nRepo,50.4\nNet assets,351.3\n', { column: 'Value', take: 'all' })
  expect(await phat('confirm', file, '--write')).toEqual({ code: EXIT.different, output: expect.stringContaining("--total 'Net assets'") })
  expect((await phat('confirm', file, '--write', '--total', 'Net assets')).code).toBe(EXIT.ok)
  expect(await agreed(file)).toEqual([{ value: '351.2' }])
})

test('a dry run leads from a changed source to the command, which shows the change and confirms it', async () => {
  const file = oldFeed('reserves', 'Wallet,Balance\nA,1\nB,1\nC,2\nTotal,4\n', { column: 'Balance', take: 'all', totals: 'leave-out' })
  expect((await phat('confirm', file, '--write')).output).toMatch(/C +\[2\] +← counts\n +5 +Total +\[4\] +← total/)
  expect(await agreed(file)).toEqual([{ value: '4' }])
  serve('reserves', 'Wallet,Balance\nA,1\nB,1\nC,2\nD,3\nTotal,7\n')
  expect((await phat('dry-run', file, '--committee', '1')).output).toContain(`phat confirm ${file} --reader read`)
  const shown = await phat('confirm', file, '--reader', 'read')
  expect(shown).toEqual({ code: EXIT.different, output: expect.stringMatching(/Changed since it was confirmed\n.*not confirmed: “D”/) })
  expect((await phat('confirm', file, '--write')).code).toBe(EXIT.ok)
  expect(await agreed(file)).toEqual([{ value: '7' }])
})

test('a score is confirmed from a saved response, and written only when the match is finished', async () => {
  const out = path.join(folder, 'score.json')
  const url = serve('match', '{"status": "live", "home": 1, "away": 0}')
  const saved = save('finished.json', '{"status": "finished", "home": 2, "away": 0}')
  expect((await phat('confirm', url, '--response', saved, '--value', 'home', '--when', 'status=finished', '-o', out)).code).toBe(EXIT.ok)
  expect((await phat('dry-run', out, '--committee', '1')).output).toMatch(/^(?:Skipped|Refused): nothing would be written/)
  serve('match', '{"status": "finished", "home": 3, "away": 0}')
  expect((await phat('dry-run', out, '--committee', '1')).output).toMatch(/^Would write 3 to the feed/)
})

test('a live price with a condition is agreed by Median, and keeps its age guard', async () => {
  const out = path.join(folder, 'live.json')
  const market = (status: string) => serve('market', JSON.stringify({ status, price: 3000.5, time: new Date().toISOString() }))
  expect((await phat('confirm', market('CLOSED'), '--value', 'price', '--when', 'status=OPEN', '-o', out)).code).toBe(EXIT.ok)
  expect(readFileSync(out, 'utf8')).toMatch(/"brick": "sources".*"maxAgeMs".*"brick": "median"/s)
  expect((await phat('dry-run', out, '--committee', '1')).output).toMatch(/^(?:Skipped|Refused): nothing would be written/)
  market('OPEN')
  expect((await phat('dry-run', out, '--committee', '1')).output).toMatch(/^Would write 3,000.5 to the feed/)
})

test('rows without a total are added up only on request', async () => {
  const out = path.join(folder, 'bid.json')
  const args = ['confirm', serve('bids', 'Cur,Bid,Ask\nUSD,10,11\nJPY,1500,1510\n'), '--value', 'Bid', '-o', out]
  expect(await phat(...args)).toEqual({ code: EXIT.different, output: expect.stringMatching(/--take all .*\n.*\[0\]\.Bid.* only USD/) })
  expect(existsSync(out)).toBe(false)
  await phat(...args, '--take', 'all')
  expect(await agreed(out)).toEqual([{ value: '1510' }])
  expect((await phat(...args, '--value', '$[0].Bid', '--take', 'one')).output).toContain('where Cur is USD')
  expect(await agreed(out)).toEqual([{ value: '10' }])
})

test('sources that are far apart become a median only with a range from the user', async () => {
  const out = path.join(folder, 'apart.json')
  const args = [serve('dollars', '{"price":3000}'), serve('cents', '{"price":300000}'), '-o', out]
  expect(await phat('confirm', ...args)).toEqual({ code: EXIT.different, output: expect.stringContaining('far apart') })
  expect(existsSync(out)).toBe(false)
  expect((await phat('confirm', '--range', '1..500000', ...args)).code).toBe(EXIT.ok)
})

test('a plain key is neither written nor printed', async () => {
  const out = path.join(folder, 'key.json')
  const [keyed, plain] = [serve('p?apikey=open-sesame', '{"price":1}'), serve('p', '{"price":1}')]
  for (const args of [[keyed], [plain, '--header', 'x-api-key: open-sesame']]) {
    const { code, output } = await phat('confirm', ...args, '-o', out)
    expect([code, existsSync(out), output.includes('open-sesame')]).toEqual([EXIT.usage, false, false])
    expect(output).toMatch(/\{secret:NAME\}.*PHAT_SECRET_NAME/)
  }
  for (const args of [[keyed], [keyed, '--json'], [`${keyed}&gone`]])
    expect((await phat('confirm', ...args)).output).not.toContain('open-sesame')
})

test('a value outside the kept range is confirmed only with a new range', async () => {
  const file = path.join(folder, 'kept.json')
  await phat('confirm', serve('kept', 'Wallet,Balance\nHot,10\nCold,5\nTotal,15\n'), '--value', 'Balance', '-o', file)
  const before = readFileSync(file, 'utf8')
  const args = ['confirm', file, '--combine', 'count', '--write']
  expect(await phat(...args)).toEqual({ code: EXIT.different, output: expect.stringContaining('2 is outside the range 3..75') })
  expect((await phat(...args, '--range', '5..9')).code).toBe(EXIT.different)
  expect(readFileSync(file, 'utf8')).toBe(before)
  expect((await phat(...args, '--range', '1..9')).code).toBe(EXIT.ok)
  expect(await agreed(file)).toEqual([{ value: '2' }])
})

test('a long response is abridged around the value', async () => {
  const rates = Array.from({ length: 500 }, (_, at) => ({ code: `C${at}x`, rate: at + 0.5 }))
  const { output } = await phat('confirm', save('rates.json', JSON.stringify({ rates })), '--value', '$.rates[250].rate')
  expect(output).toMatch(/248 more\n.*"C250x"\n.*250\.5 +← value\n.*247 more/)
  expect(output).toContain('A run reads “rate” from the row where code is C250x.')
})

test.each([
  [['--take', 'most'], '--take takes one, newest'],
  [['--range', '9..1'], '--range takes MIN..MAX'],
  [['--max-age', '3h'], '--max-age needs a time'],
  [['--out', 'feed.json'], 'A feed needs a URL'],
  [['--write'], 'need a workflow file'],
])('%j is a usage error', async (args, message) => {
  expect(await phat('confirm', save('one.json', '{"price": 1}'), ...args)).toEqual({
    code: EXIT.usage,
    output: expect.stringContaining(message),
  })
})
