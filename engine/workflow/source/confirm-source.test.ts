import { describe, expect, it } from 'vitest'
import csv from '../../../bricks/csv'
import jsonSelect from '../../../bricks/json-select'
import { Fault, parseLossless } from '../../../bricks/kit'
import { runBrick } from '../../../bricks/kit/run-brick.fixture'
import xml from '../../../bricks/xml'
import { choicesOf, mergeChoices, proposeSource, type SourceChoices } from '.'

const nowMs = Date.parse('2026-11-22T14:32:00Z')
const propose = (text: string, choices: SourceChoices = {}) => proposeSource(text, choices, { nowMs })

/** Confirms a response, and returns a function that runs its brick on a later one and gives the value or the refusal. */
function confirm(text: string, choices: SourceChoices = {}) {
  const { confirmed, response, questions, fault } = propose(text, choices)
  expect({ questions, fault }).toEqual({ questions: [], fault: undefined })
  const brick = { csv, xml, json: jsonSelect }[response?.format ?? 'json']
  return (later: string) =>
    runBrick(brick, { config: { confirmed }, inputs: brick === jsonSelect ? { json: parseLossless(later) } : { value: later } }).then(
      ({ outputs }) => outputs.value,
      (error) => Fault.from(error).message,
    )
}

const RESERVES = 'Wallet,Balance\nA,1250.25\nB,1250.25\nC,2500.50\nTotal,5001.00\n'
const ASSETS = 'Item,Value\nCash,100.4\nBills,200.4\nRepo,50.4\nNet assets,351.3\n'
const SHARES = 'Code,Currency,Price\nWXYZ,GBP,66.00\nABCD,GBp,4082.00\n'

describe('the proposal', () => {
  it.each<[string, string, SourceChoices, string, string | null]>([
    ['a ticker', '{"volume":"1795357920","price":"3482.24","time":"2026-11-22T14:31:59Z"}', {}, '3482.24', '2026-11-22T14:31:59Z'],
    [
      'a list with one item',
      '{"code":"0","data":[{"instId":"ETH-USD","last":"3482","ts":"1795357910000"}]}',
      {},
      '3482',
      '2026-11-22T14:31:50Z',
    ],
    ['the row that the words name', '[{"symbol":"BTC","price":1},{"symbol":"ETH","price":2}]', { words: ['eth', 'price'] }, '2', null],
    ['parallel lists', '{"time":["2026-11-21","2026-11-22"],"rain":[1.5,0.4]}', { value: '$.rain[0]' }, '0.4', '2026-11-22'],
    ['dates as keys', '{"days":{"2026-11-19":{"close":"199"},"2026-11-20":{"close":"200.1"}}}', {}, '200.1', '2026-11-20'],
    ['candles', '[[1795357800000,"1","4"],[1795357860000,"1","5"]]', { value: '$[0][2]' }, '5', '2026-11-22T14:31:00Z'],
    ['states with a total', 'State,Votes\nOhio,10\nUtah,25\nTotal,35\n', {}, '35', null],
    [
      'one XML element as rows',
      '<R><Account name="A"><Sum>1.5</Sum></Account></R>',
      { value: '$.R.Account.Sum', take: 'all' },
      '1.5',
      null,
    ],
    ['a German export', 'Kurse\n\nDatum;Kurs\n20.11.2026;1.240,1\n21.11.2026;.\nQuelle: Bank\n', {}, '1240.1', '2026-11-20'],
    [
      'aligned columns',
      '#YY  MM DD hh mm WSPD\n#yr  mo dy hr mn m/s\n2026 11 22 14 20 MM\n2026 11 22 14 10 5.0\n',
      { value: 'WSPD' },
      '5',
      '2026-11-22T14:10:00Z',
    ],
    ['a local time', '{"rate":4.1,"updated":"2026-11-22 09:30"}', { timeZone: 'America/New_York' }, '4.1', '2026-11-22T14:30:00Z'],
    [
      'nested XML',
      '<E><C time="2026-11-19"><C id="USD" rate="1.17"/><C id="JPY" rate="170"/></C><C time="2026-11-20"><C id="JPY" rate="171"/><C id="USD" rate="1.18"/></C></E>',
      {},
      '1.18',
      '2026-11-20',
    ],
    ['a table with a total', RESERVES, {}, '5001', null],
    ['the fields of an object', '{"balances":{"hot":1,"cold":2.5},"total":3.5}', { value: '$.balances.hot', take: 'all' }, '3.5', null],
    ['a trailing minus', 'Item;V\nA;20,00-\nB;120,00\n', { value: 'V' }, '100', null],
    ['accounting numbers', 'Item,Amount\nA,"$1,200.50"\nB,($200.00)\n', { value: 'Amount' }, '1000.5', null],
    ['a hexadecimal result', '{"jsonrpc":"2.0","id":1,"result":"0x1b"}', {}, '27', null],
  ])('reads %s', (_, text, choices, value, time) => {
    expect(propose(text, choices)).toMatchObject({ questions: [], result: { value, time } })
  })

  it.each<[string, SourceChoices, string, unknown[]]>([
    [ASSETS, { value: 'Value' }, 'The row “Net assets” (351.3) may be a total', ['351.2', '702.5']],
    ['Part,Share\nA,50\nB,30\nC,20\n', { value: 'Share' }, 'The row “A” (50) may be a total', ['50', '100']],
    ['Name,Price\nGold,"1,234"\n', {}, 'Which number is “1,234”?', ['1234', '1.234']],
    ['Date,Close\n03/04/2026,1\n04/03/2026,2\n', {}, 'Which date is “03/04/2026”?', ['1', '2']],
    ['[{"round":7,"price":1},{"round":8,"price":2}]', { value: '$[1].price' }, 'when the rows change', ['2', '2']],
    [
      '[{"id":"btc","price":1,"updated":1795357901},{"id":"sol","price":2,"updated":1795357900}]',
      { value: '$[1].price' },
      'when the rows change',
      ['2', '1'],
    ],
    ['Country,2024,2025\nDE,1.5,2.5\nFR,1.1,1.2\n', { value: '$[1]["2024"]' }, 'when the rows change', ['1.2', '1.1']],
    [
      'Day,Gauge,Level\n2026-11-19,X,1\n2026-11-20,Y,5\n2026-11-21,X,2\n2026-11-22,Y,6\n',
      { value: '$[0].Level' },
      'when the rows change',
      ['2', '6'],
    ],
    ['{"bids":[["3","1"],["2","5"]]}', { value: '$.bids[0][0]' }, 'when the rows change', ['3', '5', '3']],
    ['Item,Value\nLoans,5\nthereof secured,0\nCash,2\nTotal,7\n', {}, 'may be part of another row', ['7', '7']],
  ])('asks where %j leaves a choice open', (text, choices, asked, values) => {
    const [question] = propose(text, choices).questions
    expect(question?.text).toContain(asked)
    const answered = question?.options.map((option) => propose(text, mergeChoices(choices, option.choices)))
    expect(answered?.map(({ questions, result }) => (questions.length === 0 ? result?.value : questions))).toEqual(values)
  })

  it('names the texts beside the value that no run checks, until the user adds them', () => {
    const text = '{"sym":"CU","value":9100,"time":1795357900}'
    expect(propose(text).doubts).toEqual([expect.stringContaining('does not check sym “CU”')])
    expect(propose(text, { checks: ['sym'] })).toMatchObject({ doubts: [], confirmed: { checks: { '$.sym': 'CU' } } })
  })

  it('says that a source has no time', () => {
    expect(propose('{"price":5}')).toMatchObject({ doubts: [expect.stringContaining('has no time')], guards: { range: { min: '1' } } })
  })

  it.each([
    ['', 'The response is empty.'],
    ['<!doctype html><html></html>', 'a web page'],
    ['{"status":"ok"}', 'The response has no number.'],
  ])('explains why %j cannot be confirmed', (text, message) => {
    expect(propose(text).fault?.message).toContain(message)
  })

  it('keeps earlier decisions when a source is confirmed again', () => {
    const { confirmed } = propose(ASSETS, { value: 'Value', roles: { 'Net assets': 'total' }, unit: 'USD' })
    const choices = confirmed ? choicesOf(confirmed) : {}
    expect(propose(ASSETS, choices).confirmed).toEqual(confirmed)
    expect(propose(ASSETS.replace('Repo,50.4', 'Repo,50\nGold,0.4'), choices).confirmed?.rows).toMatchObject({
      include: ['Cash', 'Bills', 'Repo', 'Gold'],
      total: { label: 'Net assets' },
    })
  })
})

describe('confirming again', () => {
  it('keeps the row when another column is chosen', () => {
    const rates = 'Currency,Bid,Ask\nUSD,10,11\nJPY,1500,1510\n'
    const { confirmed } = propose(rates, { value: 'Bid', where: { Currency: 'JPY' } })
    expect(propose(rates, confirmed && mergeChoices(choicesOf(confirmed), { value: 'Ask' })).result?.value).toBe('1510')
  })

  it.each<[string, SourceChoices]>([
    ['[["NAME","POP"],["Ohio","11"],["Utah","34"],["Iowa","31"]]', { value: '$[2][1]' }],
    ['{"bids":[["3","1"],["2","5"]]}', { value: '$.bids[1][0]', take: 'one', where: {} }],
    [SHARES, { value: '$[1].Price' }],
  ])('changes nothing for the same response %j', (text, choices) => {
    const { confirmed } = propose(text, choices)
    expect(propose(text, confirmed && choicesOf(confirmed))).toEqual(expect.objectContaining({ confirmed, questions: [] }))
  })

  it.each([
    ['Wallet,Asset,Value\nA,BTC,1\nB,BTC,5\n', 'Wallet,Asset,Value\nA,BTC,1\nB,BTC,5\nC,ETH,90\n', 'is “ETH”, but was “BTC”'],
    ['Wallet;Value\nA;1,65\n', 'Wallet;Value\nA;1.659\n', 'can be 1659 or 1.659'],
  ])('does not accept a change of meaning by itself: %j', (text, later, message) => {
    const { confirmed } = propose(text, { value: 'Value' })
    expect(propose(later, confirmed && choicesOf(confirmed)).fault?.message).toContain(message)
  })
})

describe('a run', () => {
  it('counts a row that equals the sum of others, and checks the total within its rounding', async () => {
    const run = confirm(RESERVES.replace('C,2500.50\nTotal,5001.00', 'C,1.00\nTotal,2501.50'))
    expect(await run(RESERVES)).toEqual(['1250.25', '1250.25', '2500.5'])
    expect(await run(RESERVES.replace('5001.00', '5001.02'))).toHaveLength(3)
    expect(await run(RESERVES.replace('5001.00', '5001.03'))).toBe('The rows add up to 5001, but their total “Total” is 5001.03.')
  })

  it.each<[SourceChoices['changes'], string, unknown]>([
    ['none', 'A,1\nB,2\nC,3', 'The response has rows that were not confirmed: “C”.'],
    ['none', 'A,1', 'Confirmed rows are missing: “B”.'],
    ['added', 'A,1\nB,2\nC,3', ['1', '2', '3']],
    ['added', 'A,1\nC,3', 'Confirmed rows are missing: “B”.'],
    ['same-count', 'A,1\nC,3', ['1', '3']],
    ['same-count', 'A,1', 'The number of rows is 1, but was 2.'],
    ['any', 'C,3', ['3']],
    ['any', 'C,3\nC,3', 'Rows occur more often than when they were confirmed: “C”.'],
  ])('with the expected changes “%s” reads %j as %j', async (changes, rows, outcome) => {
    expect(await confirm('Wallet,Balance\nA,1\nB,5\n', { value: 'Balance', changes })(`Wallet,Balance\n${rows}\n`)).toEqual(outcome)
  })

  it.each<[string, SourceChoices, [string, string], string]>([
    [SHARES, { value: '$[0].Price' }, ['GBP', 'GBp'], '“Currency” in row 2 is “GBp”, but was “GBP”.'],
    [SHARES, { value: '$[0].Price' }, [',Price', ',Close'], 'There is no column “Price”.'],
    [SHARES, { value: '$[0].Price' }, ['66.00', '1,066.00'], 'Row 2 has 4 cells instead of 3'],
    [SHARES, { value: '$[0].Price' }, ['66.00', '"1,066"'], 'can be 1066 or 1.066'],
    [SHARES, { value: '$[0].Price' }, ['66.00', ''], '“Price” in row 2 has no value.'],
    [SHARES, { value: '$[1].Price' }, ['82.00\n', ''], 'row 3 may be cut off'],
    ['Amounts in EUR\nItem,Value\nCash,5\n', {}, ['EUR', 'EUR thousands'], 'no longer has the line “Amounts in EUR”'],
    [
      'Bid,,Ask,\nPrice,Size,Price,Size\n1,2,3,4\n',
      { headerRow: 2, value: '$[0]["Price (2)"]' },
      ['Bid,,Ask', 'Ask,,Bid'],
      'the line “Bid, Ask”',
    ],
    [
      'Table 1: in USD thousands at 31 Oct 2026\nItem,Value\nCash,5\n',
      {},
      ['thousands', 'millions'],
      'the line “Table … in USD thousands at …”',
    ],
    ['Konto;Bestand\nA;800\n', {}, ['800', '1.050'], 'can be 1.05 or 1050'],
    ['Date,Tenor,Yield\n2026-11-19,10Y,4\n2026-11-20,10Y,5\n', {}, ['20,10Y', '20,2Y'], 'is “2Y”, but was “10Y”'],
    ['{"status":"1","result":"120"}', {}, ['"1"', '"0"'], '$.status is “0”, but was “1”.'],
    ['{"amount":1,"from":"EUR","rate":1.17}', { value: '$.rate' }, ['EUR', 'GBP'], '$.from is “GBP”, but was “EUR”.'],
    ['Item,Value\nCash,5\nGold,\nBills,7\n', { value: 'Value' }, ['Gold,', 'Gold,1'], 'The row “Gold” has a value, but had none.'],
    ['Day,Rain\n2026-11-20,-999\n2026-11-21,3\n', { skipMissing: false }, [',3', ',-999.0'], 'has no value, only “-999.0”'],
    ['{"rate":"4.5 %"}', {}, ['4.5 %', '0.045'], 'but was a number in “%”'],
    ['{"price":5}', {}, ['5', '"5"'], '$.price is the text “5”, but was a JSON number.'],
    ['{"price":5,"ts":1795357900}', {}, ['900}', '900000}'], 'but was a Unix time in seconds'],
    ['{"price":5,"date":"20.11.2026"}', {}, ['20.11.', '11/12/'], 'but was a date like “20.11.2026”'],
    ['{"price":5,"time":"2026-11-22T14:00:00Z"}', {}, ['Z', ''], 'but was a date like'],
    ['{"price":"5","expo":-8}', {}, ['-8', '-6'], '$.expo is “-6”, but was “-8”.'],
    ['{"c":["5","0.1"]}', { value: '$.c[0]' }, ['["5"', '["4","5"'], '$.c is a list of 3, but was a list of 2.'],
    ['{"time":["2026-11-21","2026-11-22"],"rain":[1.5,0.4]}', {}, ['1.5,', ''], '$.time has 2 items, but the list of values has 1.'],
    [
      '{"columns":["Date","Open","Close"],"data":[["2026-11-20",1,2],["2026-11-19",3,4]]}',
      { value: '$.data[0][2]' },
      ['"Open","Close"', '"Close","Open"'],
      'but was “Close”',
    ],
    ['<r><price>5</price></r>', {}, ['<price>', '<price per="100">'], 'has the new attribute “@per”'],
    [
      'Field,Value\nCurrency,USD\nNAV,10.25\nFee,1\n',
      { value: 'Value', where: { Field: 'NAV' } },
      ['USD', 'EUR'],
      'is “EUR”, but was “USD”',
    ],
    ['Bank,Asset,Value\nNorth,Cash,1\nSouth,Repo,5\nTotal,,6\n', {}, ['South', 'Other'], 'not confirmed: “Other / Repo”'],
    ['Emissions in Mt\nItem,Value\nCoal,5\n', {}, ['Mt', 'kt'], 'the line “Emissions in Mt”'],
    ['Site,Flow\n,m3/s\nRhine,1200\nMain,150\n', { value: 'Flow', where: { Site: 'Rhine' } }, ['m3/s', 'cfs'], 'the line “m3/s”'],
    ['<r><price unit="USD">5</price></r>', {}, ['USD', 'EUR'], 'is “EUR”, but was “USD”'],
  ])('of %j with %j names the change %j', async (text, choices, [before, after], message) => {
    expect(await confirm(text, choices)(text.replace(before, after))).toContain(message)
  })

  it('waits for a field to have its text, although the value does not exist yet', async () => {
    const match = (status: string, home: unknown) => JSON.stringify({ status, score: { home } })
    const run = confirm(match('TIMED', null), { value: '$.score.home', when: { status: 'FINISHED' } })
    expect(await run(match('IN_PLAY', 1))).toBeNull()
    expect(await run(match('FINISHED', 0))).toBe('0')
    expect(await run(match('FINISHED', null))).toBe('$.score.home has no value.')
    expect(await run(match('FINISHED', 0.002))).toBe('$.score.home is 0.002, but was a whole number.')
    expect(await run(match('Finished', 2))).toContain('differs in case')
  })
})
